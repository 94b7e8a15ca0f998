package io.trivet.client;

import static io.trivet.client.ExternalPrograms.assumeWorks;
import static io.trivet.client.ExternalPrograms.run;

import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetExtension;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Calls a cluster with a client that is generated from openapi.yaml. */
@ExtendWith(TrivetExtension.class)
class OtherLanguagesIT {
    private static final String PYTHON = System.getenv().getOrDefault("PYTHON", "python3");

    private final String url;

    OtherLanguagesIT(TrivetCluster cluster) {
        url = cluster.url("w1");
    }

    @Test
    void aGeneratedClientDoesEverydayTasks(@TempDir Path generated) throws Exception {
        assumeWorks(PYTHON, "-c", "import dateutil, urllib3; from pydantic import validate_call");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        run(new ProcessBuilder(
                java,
                "-jar",
                "target/dependency/openapi-generator-cli.jar",
                "generate",
                "--generator-name=python",
                "--input-spec=" + url + "/openapi.yaml",
                "--output=" + generated));

        ProcessBuilder tasks = new ProcessBuilder(PYTHON, "src/test/python/use_generated_client.py", url);
        tasks.environment().put("PYTHONPATH", generated.toString());
        run(tasks);
    }
}
