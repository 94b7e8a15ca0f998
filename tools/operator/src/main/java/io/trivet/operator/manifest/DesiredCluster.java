package io.trivet.operator.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A user's resource, and the names that follow from it.
 *
 * @param spec valid and with all defaults, because Kubernetes has applied the definition in deploy/helm
 */
public record DesiredCluster(String name, String namespace, JsonNode spec) {
    /** Marks everything that belongs to a cluster. Its value is the cluster's name. */
    public static final String LABEL = "trivet.io/cluster";

    public static final String COMPONENT_LABEL = "app.kubernetes.io/component";

    public int workerCount() {
        return spec.at("/workers/count").asInt();
    }

    int controllerCount() {
        return spec.at("/controllers/count").asInt();
    }

    /** If false, each worker also runs a controller. */
    public boolean hasSeparateControllers() {
        return controllerCount() > 0;
    }

    public int replicationFactor() {
        return spec.path("replicationFactor").asInt();
    }

    public boolean isPaused() {
        return spec.path("paused").asBoolean();
    }

    /** Returns how long all workers must run a new release before its finalization, or nothing for "never". */
    public Optional<Duration> finalizeAfter() {
        return Optional.of(text("/finalizeUpgradeAfter").orElse("24h"))
                .filter(text -> !text.equals("never"))
                .map(text -> Duration.parse((text.endsWith("d") ? "P" : "PT") + text));
    }

    public boolean usesHttps() {
        return spec.at("/http/tls").asBoolean();
    }

    boolean servesConsul() {
        return spec.path("consul").asBoolean();
    }

    public DesiredSites sites() {
        return new DesiredSites(spec.path("sites"));
    }

    public boolean has(String path) {
        return !spec.at(path).isMissingNode();
    }

    public Optional<String> text(String path) {
        return Optional.ofNullable(spec.at(path).textValue());
    }

    /** Returns the name of one of the cluster's objects, such as "shop-admin". */
    public String nameOf(String suffix) {
        return name + "-" + suffix;
    }

    /** Returns a command in quotes, which works whatever the reader's current namespace is. */
    public String kubectl(String arguments) {
        return "'kubectl -n " + namespace + " " + arguments + "'";
    }

    public String workerName(int ordinal) {
        return nameOf("worker-" + ordinal);
    }

    public String claimName(int ordinal) {
        return "data-" + workerName(ordinal);
    }

    /** Returns the ordinal in the name of a worker, or nothing for any other name. */
    public Optional<Integer> ordinalOf(String worker) {
        Matcher matcher =
                Pattern.compile(Pattern.quote(name) + "-worker-(\\d{1,4})").matcher(worker);
        return matcher.matches() ? Optional.of(Integer.valueOf(matcher.group(1))) : Optional.empty();
    }

    public String workerUrl(int ordinal) {
        return scheme() + "://" + workerName(ordinal) + "." + domain() + ":8000";
    }

    public Map<String, String> labels() {
        return new TreeMap<>(Map.of("app.kubernetes.io/name", "trivet", LABEL, name));
    }

    public Map<String, String> labels(String component) {
        Map<String, String> labels = labels();
        labels.put(COMPONENT_LABEL, component);
        return labels;
    }

    public String certificateSecret() {
        return text("/certificateSecret").orElse(nameOf("certs"));
    }

    String scheme() {
        return usesHttps() ? "https" : "http";
    }

    /** The DNS name of all nodes. Each node has a name below it. */
    String domain() {
        return nameOf("nodes") + "." + namespace + ".svc";
    }

    /** The names under which clients reach the cluster. */
    List<String> hosts() {
        String service = name + "." + namespace;
        List<String> hosts =
                new ArrayList<>(List.of("localhost", name, service, service + ".svc", service + ".svc.cluster.local"));
        spec.at("/http/hosts").forEach(host -> hosts.add(host.asText()));
        return hosts;
    }
}
