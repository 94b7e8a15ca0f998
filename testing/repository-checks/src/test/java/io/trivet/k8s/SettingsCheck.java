package io.trivet.k8s;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.trivet.settings.Configuration;
import io.trivet.settings.InvalidSettingsException;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that Trivet accepts each pod's settings, and that they agree with the other objects. */
final class SettingsCheck implements ManifestCheck {
    /** Sample values for the fields that Kubernetes fills in. */
    private static final Map<String, String> DOWNWARD_API = Map.of(
            "metadata.namespace", "trivet",
            "metadata.labels['topology.kubernetes.io/zone']", "europe-west1-b",
            "status.podIP", "10.1.2.3");

    @Override
    public void check(Manifests manifests, Problems problems) {
        for (KubernetesWorkload workload : manifests.workloads()) {
            Map<String, String> environment = environment(manifests, workload);
            try {
                Configuration.read(new JsonObject(), environment, ProductFacts.settings(workload.name()));
            } catch (InvalidSettingsException bad) {
                bad.problems().forEach(problem -> problems.require(false, "%s: %s", workload.name(), problem));
            }
            checkPort(workload, "http", environment.getOrDefault("TRIVET_HTTP_PORT", "8000"), problems);
            checkPort(workload, "cluster", environment.getOrDefault("TRIVET_CLUSTER_PORT", "5701"), problems);
            checkPort(workload, "bus", environment.getOrDefault("TRIVET_BUS_PORT", "any"), problems);
            problems.require(
                    "10.1.2.3".equals(environment.get("TRIVET_CLUSTER_HOST"))
                            && "0.0.0.0".equals(environment.get("TRIVET_HTTP_HOST")),
                    "%s does not listen on a reachable address",
                    workload.name());
            checkSeedNodes(manifests, environment, problems);
            checkAllowedHosts(workload, environment, problems);
        }
        checkBootstrap(manifests, problems);
    }

    static Map<String, String> environment(Manifests manifests, KubernetesWorkload workload) {
        Map<String, String> environment = new LinkedHashMap<>();
        workload.trivet().getEnvFrom().stream()
                .flatMap(source ->
                        manifests.find(ConfigMap.class, source.getConfigMapRef().getName()).stream())
                .forEach(map -> environment.putAll(map.getData()));
        for (EnvVar variable : workload.trivet().getEnv()) {
            String value = Optional.ofNullable(variable.getValue())
                    .map(text -> EnvironmentCheck.expand(text, environment))
                    .orElseGet(() -> resolve(variable.getValueFrom(), workload, environment));
            environment.put(variable.getName(), value);
        }
        return environment;
    }

    private static String resolve(EnvVarSource from, KubernetesWorkload workload, Map<String, String> shared) {
        if (from.getConfigMapKeyRef() != null) {
            return shared.getOrDefault(from.getConfigMapKeyRef().getKey(), "there is no such key");
        }
        return Optional.ofNullable(from.getFieldRef())
                .map(field -> field.getFieldPath().equals("metadata.name")
                        ? workload.name() + "-0"
                        : DOWNWARD_API.getOrDefault(field.getFieldPath(), "there is no " + field.getFieldPath()))
                .orElse("a secret");
    }

    private static void checkAllowedHosts(
            KubernetesWorkload workload, Map<String, String> environment, Problems problems) {
        List<String> hosts =
                List.of(environment.getOrDefault("TRIVET_ALLOWED_HOSTS", "").split(","));
        List<String> wanted = Stream.of("", ".trivet", ".trivet.svc", ".trivet.svc.cluster.local")
                .flatMap(domain -> workload.name().equals("worker")
                        ? Stream.of("trivet" + domain, "worker-0.workers" + domain)
                        : Stream.of("trivet" + domain))
                .toList();
        problems.require(
                hosts.containsAll(wanted), "%s rejects requests addressed by the name of its Service", workload.name());
        problems.require(
                workload.trivet().getEnv().stream()
                        .anyMatch(variable -> variable.getName().equals("TRIVET_ALLOWED_HOSTS")
                                && variable.getValue().contains("$(MORE_HOSTS)")),
                "%s rejects requests addressed by a name in MORE_HOSTS",
                workload.name());
    }

    private static void checkPort(KubernetesWorkload workload, String name, String number, Problems problems) {
        problems.require(
                workload.trivet().getPorts().stream()
                        .anyMatch(port -> port.getName().equals(name)
                                && number.equals(port.getContainerPort().toString())),
                "%s listens on port %s for '%s', but its container does not declare that port",
                workload.name(),
                number,
                name);
    }

    /** The seed name must resolve to unready pods too, because pods become ready only after they find each other. */
    private static void checkSeedNodes(Manifests manifests, Map<String, String> environment, Problems problems) {
        String[] seed =
                environment.getOrDefault("TRIVET_SEED_NODES", "nobody:0").split(":");
        Optional<Service> service = manifests
                .find(Service.class, seed[0])
                .filter(found -> "None".equals(found.getSpec().getClusterIP())
                        && Boolean.TRUE.equals(found.getSpec().getPublishNotReadyAddresses())
                        && manifests.selectedBy(found).equals(manifests.workloads()));
        problems.require(
                service.isPresent()
                        && service.get().getSpec().getPorts().stream()
                                .anyMatch(port -> seed[1].equals(port.getPort().toString())),
                "SEED_NODES is not the headless Service of all pods");
    }

    private static void checkBootstrap(Manifests manifests, Problems problems) {
        KubernetesWorkload controller = manifests.workloads().stream()
                .filter(workload -> workload.name().equals("controller"))
                .findFirst()
                .orElseThrow();
        Map<String, String> settings = environment(manifests, controller);
        int workers = Optional.ofNullable(manifests.workers().getSpec().getReplicas())
                .orElseGet(() -> manifests
                        .find(HorizontalPodAutoscaler.class, "worker")
                        .map(scaler -> scaler.getSpec().getMinReplicas())
                        .orElse(1));
        for (String voter : settings.getOrDefault("TRIVET_MAP_VOTERS", "").split(",")) {
            int ordinal = voter.matches("worker-\\d+") ? Integer.parseInt(voter.substring(7)) : workers;
            problems.require(ordinal < workers, "map voter %s is not a worker", voter);
        }
        problems.require(
                ("" + workers).equals(settings.get("TRIVET_BOOTSTRAP_WORKERS")),
                "BOOTSTRAP_WORKERS does not match the %s workers",
                workers);
    }
}
