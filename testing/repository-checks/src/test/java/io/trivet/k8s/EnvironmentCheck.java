package io.trivet.k8s;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Checks that references in environment variables resolve, and that passwords and tokens come from Secrets. */
final class EnvironmentCheck implements ManifestCheck {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\(([A-Za-z_]+)\\)");

    /** The keys that deploy/container/kubernetes-issuer creates. */
    private static final Map<String, Set<String>> SECRETS = Map.of("trivet", Set.of("postgres-password", "token"));

    @Override
    public void check(Manifests manifests, Problems problems) {
        manifests
                .workloads()
                .forEach(workload -> workload.containers().forEach(container -> {
                    checkVariables(container, problems);
                    container.getEnvFrom().stream()
                            .map(source -> source.getConfigMapRef().getName())
                            .forEach(name -> problems.require(
                                    manifests.find(ConfigMap.class, name).isPresent(),
                                    "there is no ConfigMap %s",
                                    name));
                    container.getEnv().stream()
                            .flatMap(variable -> secret(variable).stream())
                            .forEach(secret -> checkSecret(secret, problems));
                }));
        manifests
                .workloads()
                .forEach(workload -> problems.require(
                        Boolean.FALSE.equals(workload.pod().getEnableServiceLinks()),
                        "%s gets service link variables such as TRIVET_PORT, which are not settings",
                        workload.name()));
    }

    /** Kubernetes expands a reference only if its variable is defined earlier in the list. */
    private static void checkVariables(Container container, Problems problems) {
        Set<String> defined = new HashSet<>();
        for (EnvVar variable : container.getEnv()) {
            String value = Optional.ofNullable(variable.getValue()).orElse("");
            REFERENCE
                    .matcher(value)
                    .results()
                    .map(found -> found.group(1))
                    .forEach(name -> problems.require(
                            defined.contains(name),
                            "%s refers to %s, which is not defined earlier",
                            variable.getName(),
                            name));
            problems.require(defined.add(variable.getName()), "%s is set twice", variable.getName());
            problems.require(
                    value.isEmpty() || !isSecret(variable.getName()), "%s is set in plain text", variable.getName());
        }
    }

    private static boolean isSecret(String variable) {
        return variable.endsWith("PASSWORD") || variable.endsWith("TOKEN");
    }

    private static Optional<SecretKeySelector> secret(EnvVar variable) {
        return Optional.ofNullable(variable.getValueFrom()).map(from -> from.getSecretKeyRef());
    }

    private static void checkSecret(SecretKeySelector wanted, Problems problems) {
        Set<String> keys = SECRETS.getOrDefault(wanted.getName(), Set.of());
        problems.require(
                keys.contains(wanted.getKey()), "missing key %s of Secret %s", wanted.getKey(), wanted.getName());
    }

    /** Replaces each {@code $(NAME)} with its value. */
    static String expand(String value, Map<String, String> known) {
        return REFERENCE
                .matcher(value)
                .replaceAll((MatchResult found) -> known.getOrDefault(found.group(1), "NOT-THERE"));
    }
}
