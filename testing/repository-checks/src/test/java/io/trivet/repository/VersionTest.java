package io.trivet.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.fixture.TestRun;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The version comes from the pom. Files that people use without a build repeat it, and must not fall behind. */
class VersionTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            CHANGELOG.md                                               | \\A# Changelog\\s+## (\\S+)
            client/typescript/package.json                             | ^  "version": "(.+)"
            client/typescript/package-lock.json                        | "trivet-client",\\s+"version": "(.+)"
            common/http-api/src/main/resources/io/trivet/http/openapi.yaml | ^ +version: (\\d+\\.\\S+)
            deploy/helm/Chart.yaml                                     | ^(?:appV)?v?ersion: (\\S+)
            deploy/k8s/examples/minikube.yaml                          | trivet:(\\S+)
            deploy/k8s/examples/production.yaml                        | trivet:(\\S+)
            deploy/k8s/operator.yaml                                   | "trivet:(\\S+)"
            docs/how-to/kubernetes.md                                  | trivet:(\\d\\S+)
            docs/how-to/test-your-application.md                       | trivet-.*\\s+<version>(.+)</version>
            docs/how-to/use-with-spring.md                             | trivet-.*\\s+<version>(.+)</version>
            examples/spring-boot/pom.xml                               | trivet-.*\\s+<version>(.+)</version>
            examples/vertx/pom.xml                                     | trivet-.*\\s+<version>(.+)</version>
            docs/how-to/use-with-frameworks.md                         | the version `(.+?)`
            docs/java-tutorial.md                                      | trivet-.*\\s+<version>(.+)</version>
            """)
    void repeatsTheVersionOfThePom(String file, String regex) throws IOException {
        assertEquals(Set.of(versionOfPom()), findAll(file, regex), file);
    }

    @Test
    void thePythonClientRepeatsItInItsOwnNotation() throws IOException {
        String file = "client/python/pyproject.toml";
        assertEquals(Set.of(versionOfPom().replace("-SNAPSHOT", ".dev0")), findAll(file, "^version = \"(.+)\""), file);
    }

    private static String versionOfPom() throws IOException {
        return findAll("pom.xml", "^  <version>(.+)</version>").iterator().next();
    }

    private static Set<String> findAll(String file, String regex) throws IOException {
        return Set.copyOf(RepositoryFiles.findAll(TestRun.ROOT.resolve(file), regex));
    }
}
