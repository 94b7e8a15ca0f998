package io.trivet.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.openshift.api.model.monitoring.v1.ServiceMonitor;
import io.trivet.fixture.TestRun;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs all checks on every overlay of deploy/k8s. */
@EnabledIf("io.trivet.k8s.Kustomize#isInstalled")
final class ManifestsIT {
    private static final List<ManifestCheck> CHECKS = List.of(
            new SelectorCheck(),
            new PortCheck(),
            new EnvironmentCheck(),
            new SettingsCheck(),
            new VolumeCheck(),
            new SecurityCheck(),
            new SecretsCheck(),
            new MemoryCheck(),
            new LifecycleCheck(),
            new SpreadCheck(),
            new NetworkCheck());

    private static Map<String, String> rendered;

    @BeforeAll
    static void render() {
        rendered = Overlays.rendered();
    }

    private static List<String> problems(String manifests) {
        Manifests parsed = StrictManifestReader.read(manifests);
        return CHECKS.stream().flatMap(check -> check.problems(parsed).stream()).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"minikube", "production", "production-outside", "complete"})
    void overlayPassesAllChecks(String overlay) {
        assertEquals(List.of(), problems(rendered.get(overlay)));
        assertEquals(
                1,
                StrictManifestReader.read(rendered.get(overlay))
                        .ofType(Namespace.class)
                        .size());
    }

    @Test
    void rejectsUnknownFieldsKindsAndWrongTypes() {
        String valid = rendered.get("minikube");
        for (String broken : List.of(
                valid.replaceFirst("minReadySeconds:", "minReadySecond:"),
                valid.replaceFirst("periodSeconds: 2", "periodSeconds: two"),
                valid.replaceFirst("kind: StatefulSet", "kind: StateSet"))) {
            assertThrows(IllegalArgumentException.class, () -> StrictManifestReader.read(broken));
        }
    }

    @Test
    void workersUseSidecarOrExternalPostgres() {
        assertTrue(KubernetesWorkload.of(
                        StrictManifestReader.read(rendered.get("production")).workers())
                .postgres()
                .isPresent());
        Manifests outside = StrictManifestReader.read(rendered.get("production-outside"));
        KubernetesWorkload workers = KubernetesWorkload.of(outside.workers());
        assertTrue(workers.postgres().isEmpty());
        assertEquals(List.of(), workers.claims());
        assertEquals(
                "worker-0.postgres.example.com",
                SettingsCheck.environment(outside, workers).get("TRIVET_POSTGRES_HOST"));
    }

    @Test
    void postgresHasTheSameImageAsInCompose() throws Exception {
        Manifests minikube = StrictManifestReader.read(rendered.get("minikube"));
        String image = KubernetesWorkload.of(minikube.workers())
                .postgres()
                .orElseThrow()
                .getImage();
        assertTrue(Files.readAllLines(TestRun.ROOT.resolve("compose.yaml")).contains("  image: " + image));
    }

    @Test
    void dashboardMatchesTheComposeDashboard() throws Exception {
        Manifests complete = StrictManifestReader.read(rendered.get("complete"));
        String dashboard = complete.find(ConfigMap.class, "trivet-dashboards")
                .orElseThrow()
                .getData()
                .get("trivet.json");
        ObjectMapper json = new ObjectMapper();
        assertEquals(
                json.readTree(Files.readString(TestRun.ROOT.resolve("deploy/monitoring/dashboards/trivet.json"))),
                json.readTree(dashboard));
        assertEquals(1, complete.ofType(ServiceMonitor.class).size());
    }
}
