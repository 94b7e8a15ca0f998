package io.trivet.operator.manifest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.trivet.memory.PostgresSizes;
import io.trivet.settings.HttpListenerSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes a cluster's Kubernetes objects from the YAML files of this package. Only the Secrets have their own class. */
public final class ClusterManifests {
    /** The annotation of a pod template that changes when its pods must restart. */
    public static final String SPEC_HASH = "trivet.io/spec-hash";

    /** The annotation that tells a worker the zone of its machine. */
    public static final String ZONE = "trivet.io/zone";

    private static final long MEMORY_FOR_POSTGRES_DEFAULTS = 512 << 20;
    private static final long STORAGE_FOR_POSTGRES_DEFAULTS = 10L << 30;
    private static final int CONNECTIONS_FOR_POSTGRES_DEFAULTS = 100;
    private static final KubernetesSerialization KUBERNETES = new KubernetesSerialization();
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED).build();
    private static final Pattern METRIC = Pattern.compile("\\b(trivet_\\w+|up)\\b(\\{)?");

    private final DesiredCluster cluster;
    private final JsonNode spec;
    /** Pods learn their namespace when they start, so the plain manifests fit every namespace. */
    private final DesiredCluster inPod;

    public ClusterManifests(DesiredCluster cluster) {
        this.cluster = cluster;
        this.spec = cluster.spec();
        this.inPod = new DesiredCluster(cluster.name(), "$(NAMESPACE)", spec);
    }

    /** The controllers come before the workers, because a new image or setting must prove itself on a controller. */
    public List<HasMetadata> nodes() {
        return allNodes().stream()
                .filter(object -> cluster.hasSeparateControllers() || !isForControllers(object))
                .toList();
    }

    /** Returns the objects of separate controllers, even if the spec has no such controllers. */
    public List<HasMetadata> controllers() {
        return allNodes().stream().filter(this::isForControllers).toList();
    }

    private boolean isForControllers(HasMetadata object) {
        return object.getMetadata().getName().equals(cluster.nameOf("controller"));
    }

    private List<HasMetadata> allNodes() {
        ObjectNode values = values().put("controllerCount", cluster.controllerCount());
        values.set("controllerPod", controllerPod());
        values.set("workerPod", workerPod());
        if (cluster.has("/postgres/sidecar")) {
            values.set("claim", fill("claim", values));
        }
        return objects("nodes", values);
    }

    public List<HasMetadata> workerBudget(boolean readyMayGo, boolean unreadyMayGo) {
        return objects(
                "worker-budget",
                values().put("maxUnavailable", readyMayGo ? 1 : 0)
                        .put("unhealthyPods", unreadyMayGo ? "AlwaysAllow" : "IfHealthyBudget"));
    }

    /** @param open if false, the Service selects no pod. Deleting it would lose its address and its annotations. */
    public List<HasMetadata> clientService(boolean open) {
        JsonNode selector = JSON.valueToTree(open ? cluster.labels() : cluster.labels("none"));
        ObjectNode values = values().set("selector", selector);
        if (cluster.servesConsul()) {
            // With a named target, the Service skips the pods that have not yet restarted with this port.
            values.putObject("consulPort")
                    .put("name", "consul")
                    .put("port", HttpListenerSettings.USUAL_CONSUL_PORT)
                    .put("targetPort", "consul");
        }
        return objects("client-service", values);
    }

    public List<HasMetadata> networkPolicy() {
        ObjectNode values = values();
        if (cluster.has("/postgres/external")) {
            values.putObject("postgresPort")
                    .put("port", spec.at("/postgres/external/port").asInt(5432));
        }
        if (cluster.servesConsul()) {
            values.putObject("consulPort").put("port", HttpListenerSettings.USUAL_CONSUL_PORT);
        }
        ArrayNode sitePorts = values.putArray("sitePorts");
        cluster.sites()
                .portsOfOtherSites()
                .forEach(port -> sitePorts.addObject().put("port", port));
        return objects("network-policy", values);
    }

    public List<HasMetadata> monitoring() {
        ObjectNode values = values();
        if (cluster.usesHttps()) {
            ObjectNode tls = values.putObject("scrapeTls").put("serverName", cluster.domain());
            tls.withObject("/ca/secret")
                    .put("name", cluster.nameOf("monitoring"))
                    .put("key", "ca.crt");
        }
        ObjectNode alerts = YamlTemplate.read("alerts").get(0);
        alerts.findParents("expr").forEach(rule -> ((ObjectNode) rule).put("expr", limitToCluster(rule.get("expr"))));
        return objects("monitoring", values.set("alerts", alerts));
    }

    /** Otherwise the rules of each cluster would also fire for all other clusters. */
    private String limitToCluster(JsonNode query) {
        String labels = "{namespace=\"" + cluster.namespace() + "\", job=\"trivet-" + cluster.name() + "\"";
        return METRIC.matcher(query.asText())
                .replaceAll(metric -> metric.group(1) + labels + (metric.group(2) == null ? "}" : ", "));
    }

    public List<HasMetadata> backup() {
        // Without the slash, each backup would replace one file.
        String folder = spec.at("/backup/to").asText().replaceFirst("/*$", "/");
        JsonNode pod = jobPod(
                "backup",
                "backup",
                "--to",
                folder,
                "--keep",
                spec.at("/backup/keep").asText());
        return objects("backup", values().set("pod", pod));
    }

    /** @param release the release of the cluster's image */
    public Job restore(String release) {
        List<String> arguments =
                new ArrayList<>(List.of(spec.at("/restore/from").asText()));
        // A second attempt finds keys in the cluster, and would ask before it adds the quotas. 2.0 lacks this option.
        if (!release.startsWith("2.0.")) {
            arguments.add("--yes");
        }
        ObjectNode input = select("image", "imagePullSecrets", "restore");
        for (String prefix : cluster.sites().prefixesFromOtherSites()) {
            // Kubernetes expands $(NAME) in arguments, and turns $$ into $.
            arguments.add("--skip=" + prefix.replace("$", "$$"));
            input.withArray("/skip").add(prefix);
        }
        JsonNode pod = annotate(jobPod("restore", "admin", arguments.toArray(String[]::new)), input);
        return (Job) objects("restore", values().set("pod", pod)).get(0);
    }

    private JsonNode controllerPod() {
        List<String> files = nodeFiles("controller-pod");
        addControllerRole(files);
        return pod(nodeValues("controller"), files);
    }

    private List<String> nodeFiles(String ofRole) {
        List<String> files = new ArrayList<>(List.of("node-pod", ofRole));
        if (cluster.servesConsul()) {
            files.add("consul-port");
        }
        return files;
    }

    private void addControllerRole(List<String> files) {
        files.add("controller-role");
        if (cluster.has("/sites/tokenSecret")) {
            files.add("site-tokens");
        }
        if (cluster.has("/sites/caSecret")) {
            files.add("site-ca");
        }
    }

    private JsonNode workerPod() {
        ObjectNode values = nodeValues("worker");
        values.put(
                "passwordSecret",
                cluster.text("/postgres/external/passwordSecret").orElse(cluster.nameOf("postgres")));
        cluster.text("/postgres/external/host")
                .ifPresent(host -> values.put("postgresHost", host.replace("{ordinal}", "$(ORDINAL)")));
        ArrayNode options = values.putArray("postgresOptions");
        postgresSettings().forEach((name, value) -> options.add("--" + name + "=" + value));

        List<String> files = nodeFiles("worker-pod");
        files.add(cluster.has("/postgres/sidecar") ? "sidecar-postgres" : "external-postgres");
        if (cluster.has("/postgres/external/caSecret")) {
            files.add("external-postgres-tls");
        }
        if (spec.at("/workers/spread").asText().equals("Required")) {
            files.add("own-machine");
        }
        // The hash covers the user's input, not the result. So a new operator with other templates restarts no worker.
        ObjectNode input =
                select("image", "imagePullSecrets", "settings", "workers", "postgres", "http", "certificateSecret");
        input.withObject("/workers").remove("count");
        input.withObject("/postgres/sidecar").remove("storage");
        input.withObject("/http").remove("usersSecret");
        if (cluster.servesConsul()) {
            input.put("consul", true);
        }
        if (!cluster.hasSeparateControllers()) {
            addControllerRole(files);
            files.add("both-roles");
            input.setAll(select("replicationFactor", "controllers", "sites"));
            input.withObject("/controllers").retain("settings");
            input.withObject("/sites").retain("tokenSecret", "caSecret");
        }
        return annotate(pod(values, files), input);
    }

    private Map<String, String> postgresSettings() {
        Map<String, String> settings = new TreeMap<>();
        long memory = bytesAt("/postgres/sidecar/resources/limits/memory");
        long storage = bytesAt("/postgres/sidecar/storage");
        if (memory > MEMORY_FOR_POSTGRES_DEFAULTS) {
            settings.putAll(PostgresSizes.settings(memory, storage));
        } else if (storage < STORAGE_FOR_POSTGRES_DEFAULTS) {
            settings.put("max_wal_size", PostgresSizes.maxWalSize(memory, storage));
        }
        int connections = PostgresSizes.maxConnections(
                spec.at("/workers/settings/STORAGE_THREADS").asInt(1));
        if (connections > CONNECTIONS_FOR_POSTGRES_DEFAULTS) {
            settings.put("max_connections", Integer.toString(connections));
        }
        spec.at("/postgres/sidecar/settings")
                .properties()
                .forEach(own -> settings.put(own.getKey(), own.getValue().asText()));
        return settings;
    }

    private long bytesAt(String path) {
        return new Quantity(spec.at(path).asText("0")).getNumericalAmount().longValue();
    }

    private JsonNode jobPod(String role, String login, String... arguments) {
        ObjectNode values = values(role, spec.path(role))
                .put("login", cluster.nameOf(login))
                .put("workerUrls", firstWorkers(3, inPod::workerUrl));
        Stream.of(arguments).forEach(values.putArray("args").add(role)::add);
        // The Services and the policy of the nodes must not select this pod.
        values.withObject("/labels/own").put("app.kubernetes.io/name", "trivet-" + role);
        if (cluster.usesHttps()) {
            values.put("clientAuthority", "/secrets/login/ca.crt");
        }
        return pod(values, List.of("job-pod"));
    }

    private JsonNode pod(ObjectNode values, List<String> files) {
        JsonNode pod = fill("pod", values);
        files.forEach(file -> YamlTemplate.merge(pod, fill(file, values)));
        YamlTemplate.merge(pod.at("/spec/containers/0/env"), values.path("settings"));
        return YamlTemplate.merge(pod, values.at("/own/podTemplate"));
    }

    private ObjectNode nodeValues(String role) {
        ObjectNode values = values(role, spec.get(role + "s"))
                .put("domain", inPod.domain())
                .put("mapVoters", firstWorkers(Math.min(cluster.replicationFactor(), 5), cluster::workerName))
                .put("allowedHosts", String.join(",", inPod.hosts()))
                .put("certificateSecret", cluster.certificateSecret())
                .put("probeScheme", cluster.scheme().toUpperCase(Locale.ROOT));
        if (cluster.usesHttps()) {
            values.put("httpCerts", "/secrets/certs/node").put("nodeAuthority", "/secrets/certs/node/ca.crt");
        }
        ArrayNode variables = values.putArray("settings");
        JsonNode ofController =
                cluster.hasSeparateControllers() ? JSON.missingNode() : spec.at("/controllers/settings");
        Stream.of(spec.path("settings"), ofController, values.at("/own/settings"))
                .flatMap(JsonNode::propertyStream)
                .forEach(setting -> variables
                        .addObject()
                        .put("name", "TRIVET_" + setting.getKey())
                        .put("value", setting.getValue().asText()));
        return values;
    }

    /** @param own the part of the spec that describes these pods */
    private ObjectNode values(String role, JsonNode own) {
        ObjectNode values = values().put("role", role).set("own", own);
        values.withObject("/labels").set("own", JSON.valueToTree(cluster.labels(role)));
        return values;
    }

    private ObjectNode values() {
        Map<String, Object> labels = Map.of(
                "nodes", cluster.labels(),
                "worker", cluster.labels("worker"),
                "controller", cluster.labels("controller"),
                "backup", cluster.labels("backup"));
        return JSON.valueToTree(
                Map.of("name", cluster.name(), "scheme", cluster.scheme(), "spec", spec, "labels", labels));
    }

    private static String firstWorkers(int count, IntFunction<String> format) {
        return IntStream.range(0, count).mapToObj(format).collect(Collectors.joining(","));
    }

    private ObjectNode select(String... fields) {
        return spec.<ObjectNode>deepCopy().retain(fields);
    }

    private static JsonNode annotate(JsonNode pod, JsonNode input) {
        try {
            String hash = UUID.nameUUIDFromBytes(JSON.writeValueAsBytes(input)).toString();
            pod.withObject("/metadata/annotations").put(SPEC_HASH, hash);
            return pod;
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static JsonNode fill(String file, JsonNode values) {
        return YamlTemplate.fill(YamlTemplate.read(file).get(0), values);
    }

    private List<HasMetadata> objects(String file, JsonNode values) {
        return YamlTemplate.read(file).stream()
                .map(template -> YamlTemplate.fill(template, values))
                .map(object -> {
                    cluster.labels().forEach(object.withObject("/metadata/labels")::put);
                    return (HasMetadata) KUBERNETES.convertValue(object, KubernetesResource.class);
                })
                .toList();
    }
}
