package io.trivet.client;

import static io.trivet.client.ExternalPrograms.assumeWorks;
import static io.trivet.client.ExternalPrograms.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.fixture.TestRun;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetExtension;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Calls a cluster with a client that is generated from openapi.yaml, and with the examples for Python and Node. */
@ExtendWith(TrivetExtension.class)
class OtherLanguagesIT {
    private static final String PYTHON = System.getenv().getOrDefault("PYTHON", "python3");
    private static final String KEY = "shop/../user#42 ?%41";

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

    @Test
    void thePythonExampleEncodesKeys(TrivetClient client) throws Exception {
        assumeWorks(PYTHON, "--version");
        runExample("python", PYTHON, "-B", "-c", """
                import sys, trivet, unittest
                for path in ("/v1/kv/user#42", "/v1/kv/user 42"):
                    unittest.TestCase().assertRaisesRegex(ValueError, "key_path", trivet.call, "PUT", path, b"wrong")
                trivet.call("PUT", trivet.key_path(sys.argv[1]), b"Python")
                """);
        assertEquals("Python", client.get(KEY).await().orElseThrow().text());
    }

    @Test
    void theNodeExampleEncodesKeys(TrivetClient client) throws Exception {
        assumeWorks("node", "-e", "fetch");
        runExample("node", "node", "--input-type=module", "-e", """
                import { rejects } from "node:assert";
                import * as trivet from "./trivet.mjs";
                await rejects(trivet.call("PUT", "/v1/kv/user#42", { body: "wrong" }), /keyPath/);
                await trivet.call("PUT", trivet.keyPath(process.argv[1]), { body: "Node" });
                """);
        assertEquals("Node", client.get(KEY).await().orElseThrow().text());
    }

    private void runExample(String folder, String... command) throws Exception {
        ProcessBuilder program = new ProcessBuilder(command);
        program.command().add(KEY);
        program.environment().put("TRIVET_URL", url);
        run(program.directory(TestRun.ROOT.resolve("examples/" + folder).toFile()));
    }
}
