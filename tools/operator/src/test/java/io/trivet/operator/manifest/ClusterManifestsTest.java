package io.trivet.operator.manifest;

import static io.trivet.operator.manifest.TestResources.demo;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.trivet.controller.ControllerVerticle;
import io.trivet.fixture.GeneratedFile;
import io.trivet.settings.Configuration;
import io.trivet.settings.Setting;
import io.trivet.worker.WorkerVerticle;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterManifestsTest {
    private static final KubernetesSerialization KUBERNETES = new KubernetesSerialization();
    private static final String SEPARATE = "controllers: {count: 2}\n";
    private static final String LINKED = """
            image: a
            restore: {from: "s3://b/", secret: s3}
            sites:
              name: eu
              tokenSecret: tokens
              caSecret: authorities
              keepKeys: false
              plan:
                sites: {eu: ["https://eu:1"], us: ["https://us", "https://[::1]:8443", "http://[::1]"]}
                prefixes: {a$/: {}, eu/: {home: eu}, us/: {home: us}}
            """;

    @Test
    void thePlainManifestsAreThoseOfTheOperator() throws IOException {
        JsonNode example = TestResources.YAML.readTree(
                TestResources.K8S.resolve("examples/minikube.yaml").toFile());
        ClusterManifests manifests = new ClusterManifests(demo(example.get("spec")));
        StringBuilder expected = new StringBuilder("""
                # The cluster of examples/minikube.yaml, without the operator. See docs/how-to/kubernetes.md.
                # ClusterManifestsTest generates this file from the operator's code.
                """);
        Stream.of(
                        manifests.clientService(true),
                        manifests.networkPolicy(),
                        manifests.nodes(),
                        manifests.workerBudget(true, false))
                .flatMap(List::stream)
                .forEach(object -> {
                    if (object instanceof StatefulSet set) {
                        set.getSpec().getUpdateStrategy().setType("RollingUpdate");
                        set.getSpec().setMinReadySeconds(10);
                        // Otherwise each worker would wait for an operator to name its zone.
                        set.getSpec()
                                .getTemplate()
                                .getMetadata()
                                .getAnnotations()
                                .put(ClusterManifests.ZONE, "default");
                    }
                    expected.append(KUBERNETES.asYaml(object));
                });
        GeneratedFile.assertUpToDate(TestResources.K8S.resolve("plain.yaml"), expected.toString());
    }

    /** If this fails, a new default in the definition or a new formula would restart the workers of every user. */
    @Test
    void aNewOperatorRestartsNoWorker() {
        assertEquals("8692c850-d2c3-325a-b2f3-7c752690419b", workerHash(SEPARATE + "image: a"));
        assertEquals("d3ca9e66-6ff0-3cbb-8727-06ff663ce49a", workerHash("{image: a}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image: a                          | server | []
            image: a, controllers: {count: 0} | server | []
            image: a, controllers: {count: 2} | worker | [2]
            """)
    void theWorkersRunBothRolesUnlessThereAreControllers(String fields, String command, String controllers) {
        String spec = "{" + fields + "}";
        assertEquals(
                List.of(command),
                workerPod(spec).getSpec().getContainers().get(0).getArgs());
        assertEquals(
                controllers,
                find(Deployment.class, spec)
                        .map(own -> own.getSpec().getReplicas())
                        .toList()
                        .toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image: b                                                   | true
            settings: {REPLACE_AFTER: 1m}                              | true
            workers: {podTemplate: {metadata: {annotations: {a: b}}}}  | true
            postgres: {sidecar: {settings: {work_mem: 8MB}}}           | true
            http: {hosts: [kv.example.com]}                            | true
            replicationFactor: 5                                       | true
            controllers: {settings: {LEADER_ZONES: a}}                 | true
            controllers: {count: 3}                                    | true
            sites: {tokenSecret: a}                                    | true
            sites: {caSecret: a}                                       | true
            consul: true                                               | true
            consul: false                                              | false
            sites: {name: eu, plan: {prefixes: {a/: {}}}}              | false
            workers: {count: 9}                                        | false
            controllers: {count: 0}                                    | false
            postgres: {sidecar: {storage: 1Ti}}                        | false
            http: {usersSecret: users}                                 | false
            teams: {configMap: a, prune: true}                         | false
            backup: {to: "s3://a", secret: b}                          | false
            """)
    void onlyAChangeOfTheirPodsRestartsTheWorkers(String change, boolean restarts) {
        String changed = "{image: a, " + change + "}";
        assertEquals(restarts, !workerHash(changed).equals(workerHash("{image: a}")));
        assertEquals(restarts, !workerPod(changed).equals(workerPod("{image: a}")));
    }

    @Test
    void theSidecarFollowsItsResourcesUnlessSettingsOverrideThem() {
        PodTemplateSpec pod = workerPod("""
                image: a
                postgres:
                  sidecar: {storage: 15Gi, resources: {limits: {memory: 4Gi}}, settings: {checkpoint_timeout: 1min}}
                """);
        assertEquals(
                List.of("--checkpoint_timeout=1min", "--max_wal_size=1536MB", "--shared_buffers=1024MB"),
                pod.getSpec().getInitContainers().get(0).getArgs().subList(1, 4));
    }

    @Test
    void aSmallClaimLimitsTheWal() {
        PodTemplateSpec pod = workerPod("{image: a, postgres: {sidecar: {storage: 1Gi}}}");
        List<String> arguments = pod.getSpec().getInitContainers().get(0).getArgs();
        assertEquals("--max_wal_size=102MB", arguments.get(1));
    }

    @Test
    void manyStorageThreadsGetMoreConnections() {
        PodTemplateSpec pod = workerPod("{image: a, workers: {settings: {STORAGE_THREADS: 8}}}");
        List<String> arguments = pod.getSpec().getInitContainers().get(0).getArgs();
        assertEquals("--max_connections=124", arguments.get(1));
    }

    @Test
    void scalingRestartsNoController() {
        assertEquals(controllerPod(SEPARATE), controllerPod(SEPARATE + "workers: {count: 9}"));
    }

    @Test
    void aPodTemplateIsMergedByName() {
        PodTemplateSpec pod = workerPod("""
                image: a
                settings: {MAX_WATCHERS: 1, DOWN_AFTER: 9s}
                controllers: {settings: {MAX_WATCHERS: 3}}
                workers:
                  settings: {MAX_WATCHERS: 2}
                  podTemplate:
                    spec:
                      affinity: null
                      priorityClassName: storage
                      containers: [{name: worker, env: [{name: JAVA_OPTS, value: -Xmx1g}]}, {name: proxy, image: b}]
                """);
        assertEquals(
                List.of("a", "b"),
                pod.getSpec().getContainers().stream().map(Container::getImage).toList());
        assertEquals("storage", pod.getSpec().getPriorityClassName());
        assertNull(pod.getSpec().getAffinity());
        Map<String, String> environment = environment(pod);
        assertEquals(
                List.of("2", "9s", "-Xmx1g"),
                Stream.of("TRIVET_MAX_WATCHERS", "TRIVET_DOWN_AFTER", "JAVA_OPTS")
                        .map(environment::get)
                        .toList());
    }

    @Test
    void theNodesAcceptTheirSettings() {
        String spec = """
                image: a
                replicationFactor: 7
                partitions: 64
                consul: true
                http: {tls: false}
                postgres: {external: {host: "pg-{ordinal}.example.com", port: 6432, passwordSecret: p, caSecret: c}}
                """;
        Map<String, String> worker = environment(workerPod(SEPARATE + spec));
        assertEquals("pg-x.example.com", worker.get("TRIVET_POSTGRES_HOST"));
        Configuration.read(new JsonObject(), worker, WorkerVerticle.settings());
        Configuration.read(
                new JsonObject(), environment(controllerPod(SEPARATE + spec)), ControllerVerticle.settings());
        Configuration.read(
                new JsonObject(),
                environment(workerPod(spec)),
                Stream.concat(WorkerVerticle.settings().stream(), ControllerVerticle.settings().stream())
                        .distinct()
                        .toList());
        assertTrue(KUBERNETES
                .asJson(new ClusterManifests(demo(spec)).networkPolicy())
                .contains("{\"port\":6432}"));
    }

    @Test
    void theDefinitionOffersEverySettingThatTheOperatorLeavesToUsers() {
        String external = "{image: a, consul: true, postgres: {external: {host: h, passwordSecret: p, caSecret: c}}}";
        Set<String> taken = new TreeSet<>(List.of(
                "TOKEN",
                "HTTP_AUTH",
                "HTTP_HOST",
                "HTTP_PORT",
                "HTTP_CLIENT_CERTS",
                "CLUSTER_PORT",
                "CLUSTER_TLS",
                "POSTGRES_PASSWORD",
                "WRITE_QUORUM",
                "STOP_TIMEOUT",
                "DATA_DIR",
                "MEMORY",
                "CONSOLE_COMMAND",
                "CONSOLE_FAULT_SERVER",
                "CONSOLE_FAULT_SERVER_KEY"));
        Stream.of(workerPod(external), workerPod(LINKED))
                .flatMap(pod -> environment(pod).keySet().stream())
                .forEach(variable -> taken.add(variable.replaceFirst("^TRIVET_", "")));
        taken.remove("LOG_FORMAT");
        Map.of("workers", WorkerVerticle.settings(), "controllers", ControllerVerticle.settings())
                .forEach((role, groups) -> assertEquals(
                        groups.stream()
                                .flatMap(group -> group.settings().stream())
                                .map(Setting::name)
                                .filter(name -> !taken.contains(name))
                                .sorted()
                                .toList(),
                        TestResources.SCHEMA
                                .at("/properties/" + role + "/properties/settings/properties")
                                .propertyStream()
                                .map(Map.Entry::getKey)
                                .sorted()
                                .toList(),
                        "Update deploy/helm/templates/_schemas.tpl. See docs/internals/operator.md."));
    }

    @Test
    void linkingRestartsOnlySeparateControllersAndANewPlanRestartsNothing() {
        assertEquals(workerPod(SEPARATE + "image: a"), workerPod(SEPARATE + LINKED));
        assertEquals(controllerPod(SEPARATE + LINKED), controllerPod(SEPARATE + LINKED.replace("us", "asia")));
        Map<String, String> environment = environment(controllerPod(SEPARATE + LINKED));
        assertEquals("/secrets/site-tokens", environment.get("TRIVET_SITE_TOKEN_DIR"));
        assertEquals("/secrets/site-ca/ca.crt", environment.get("TRIVET_SITE_CA"));
    }

    @Test
    void theNodesMayCallThePortsOfOtherSites() {
        String policy = KUBERNETES.asJson(new ClusterManifests(demo(LINKED)).networkPolicy());
        assertTrue(policy.contains("{\"port\":53},{\"port\":80},{\"port\":443},{\"port\":8443}]"), policy);
    }

    @Test
    void clientsReachTheConsulPortOfEveryNode() {
        String spec = SEPARATE + "consul: true";
        for (PodTemplateSpec pod : List.of(workerPod(spec), controllerPod(spec))) {
            assertEquals("8500", environment(pod).get("TRIVET_CONSUL_PORT"));
            assertTrue(KUBERNETES.asJson(pod).contains("{\"containerPort\":8500,\"name\":\"consul\"}"));
        }
        ClusterManifests manifests = new ClusterManifests(demo(spec));
        String service = KUBERNETES.asJson(manifests.clientService(true));
        assertTrue(service.contains("\"port\":8500,\"targetPort\":\"consul\""), service);
        String policy = KUBERNETES.asJson(manifests.networkPolicy());
        assertTrue(policy.contains("\"ingress\":[{\"ports\":[{\"port\":8000},{\"port\":8500}]}"), policy);
    }

    @Test
    void aRestoreLeavesOutTheKeysThatWouldBlockThePlan() {
        assertEquals("restore s3://b/ --yes --skip=a$$/ --skip=eu/ --skip=us/", restoreCommand(LINKED));
        assertEquals("restore s3://b/ --yes --skip=us/", restoreCommand(LINKED.replace("false", "true")));
        assertEquals("restore s3://b/ --yes", restoreCommand(LINKED.replaceFirst(", us: .*", "}")));
    }

    private static String restoreCommand(String spec) {
        PodTemplateSpec pod =
                new ClusterManifests(demo(spec)).restore("2.1.0").getSpec().getTemplate();
        return String.join(" ", pod.getSpec().getContainers().get(0).getArgs());
    }

    @Test
    void theAlertsCoverOnlyTheirCluster() {
        String rules = KUBERNETES
                .convertValue(
                        new ClusterManifests(demo("{image: a}")).monitoring().get(1), JsonNode.class)
                .findValuesAsText("expr")
                .toString();
        assertTrue(rules.contains("up{namespace=\"shop\", job=\"trivet-demo\", job=~"), rules);
        assertFalse(
                Pattern.compile("trivet_\\w++(?!\\{namespace)").matcher(rules).find(), rules);
    }

    /** Expands references as Kubernetes does: only to earlier variables. */
    private static Map<String, String> environment(PodTemplateSpec pod) {
        Map<String, String> values = new HashMap<>();
        for (EnvVar variable : pod.getSpec().getContainers().get(0).getEnv()) {
            String field = variable.getName().endsWith("_WORKERS") ? "4" : "x";
            String value =
                    variable.getValueFrom() != null ? field : Objects.requireNonNullElse(variable.getValue(), "");
            values.put(
                    variable.getName(),
                    Pattern.compile("\\$\\((\\w+)\\)")
                            .matcher(value)
                            .replaceAll(name -> Objects.requireNonNull(values.get(name.group(1)), value)));
        }
        return values;
    }

    private static String workerHash(String spec) {
        return workerPod(spec).getMetadata().getAnnotations().get(ClusterManifests.SPEC_HASH);
    }

    private static PodTemplateSpec workerPod(String spec) {
        return find(StatefulSet.class, spec).findFirst().orElseThrow().getSpec().getTemplate();
    }

    private static PodTemplateSpec controllerPod(String spec) {
        return find(Deployment.class, spec).findFirst().orElseThrow().getSpec().getTemplate();
    }

    private static <T> Stream<T> find(Class<T> type, String spec) {
        return new ClusterManifests(demo(spec))
                .nodes().stream().filter(type::isInstance).map(type::cast);
    }
}
