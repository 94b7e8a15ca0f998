package io.trivet.operator;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.trivet.operator.manifest.DesiredCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes one cluster's objects in Kubernetes. It never reads from a cache, because steps depend on it. */
final class ClusterObjects {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterObjects.class);
    private static final Duration APPLY_INTERVAL = Duration.ofSeconds(30);
    private static final int DELETION_SECONDS = 10;

    private final KubernetesClient client;
    private final ClusterResource resource;
    private final String namespace;
    private final Map<String, Applied> recent;

    /** The last write of an object. Most runs would repeat it, but some must, to undo the changes of other people. */
    record Applied(String content, Instant time) {}

    ClusterObjects(KubernetesClient client, ClusterResource resource, Map<String, Applied> recent) {
        this.client = client;
        this.resource = resource;
        this.namespace = resource.getMetadata().getNamespace();
        this.recent = recent;
        recent.values().removeIf(applied -> applied.time().plus(APPLY_INTERVAL).isBefore(Instant.now()));
    }

    /** Also returns an object that belongs to somebody else. */
    <T extends HasMetadata> Optional<T> find(Class<T> type, String name) {
        return Optional.ofNullable(
                client.resources(type).inNamespace(namespace).withName(name).get());
    }

    <T extends HasMetadata> Optional<T> findOwn(Class<T> type, String name) {
        return find(type, name).filter(this::isOwn);
    }

    <T extends HasMetadata> List<T> list(Class<T> type) {
        return client.resources(type)
                .inNamespace(namespace)
                .withLabel(DesiredCluster.LABEL, resource.getMetadata().getName())
                .list()
                .getItems();
    }

    Optional<String> labelOfMachine(String machine, String label) {
        return Optional.ofNullable(client.nodes().withName(machine).get())
                .map(node -> node.getMetadata().getLabels().get(label));
    }

    Map<String, String> readState(String name) {
        return findOwn(ConfigMap.class, name).map(ConfigMap::getData).orElse(Map.of());
    }

    /** Stores facts about the data in a ConfigMap. It has no owner, because the data outlives the resource. */
    void writeState(String name, Map<String, String> facts) {
        ConfigMap state = new ConfigMapBuilder()
                .withNewMetadata()
                .withName(name)
                .withLabels(resource.desired().labels())
                .endMetadata()
                .withData(facts)
                .build();
        forget(state);
        applyWithoutOwner(state);
    }

    /** Creates or updates objects that are deleted together with the resource. */
    void apply(List<? extends HasMetadata> objects) {
        for (HasMetadata object : objects) {
            object.getMetadata()
                    .setOwnerReferences(List.of(new OwnerReferenceBuilder()
                            .withApiVersion(resource.getApiVersion())
                            .withKind(resource.getKind())
                            .withName(resource.getMetadata().getName())
                            .withUid(resource.getMetadata().getUid())
                            .withController(true)
                            .withBlockOwnerDeletion(true)
                            .build()));
            applyWithoutOwner(object);
        }
    }

    private void applyWithoutOwner(HasMetadata object) {
        unlessRecent(object, client.getKubernetesSerialization().asJson(object), () -> {
            findCurrent(object).ifPresent(this::requireOwn);
            client.resource(object)
                    .inNamespace(namespace)
                    .fieldManager("trivet-operator")
                    .forceConflicts()
                    .serverSideApply();
        });
    }

    /** Applies objects that the spec can turn off, and deletes them if it does. Skips kinds that Kubernetes lacks. */
    void applyIf(boolean wanted, List<HasMetadata> objects) {
        for (HasMetadata object : objects) {
            if (object instanceof GenericKubernetesResource
                    && !client.supports(object.getApiVersion(), object.getKind())) {
                continue;
            }
            if (wanted) {
                apply(List.of(object));
            } else {
                unlessRecent(
                        object,
                        "",
                        () -> findCurrent(object).filter(this::isOwn).ifPresent(this::delete));
            }
        }
    }

    private Optional<HasMetadata> findCurrent(HasMetadata object) {
        return Optional.ofNullable(
                client.resource(object).inNamespace(namespace).get());
    }

    private void unlessRecent(HasMetadata object, String content, Runnable write) {
        Applied last = recent.get(keyOf(object));
        if (last == null || !last.content().equals(content)) {
            write.run();
            recent.put(keyOf(object), new Applied(content, Instant.now()));
        }
    }

    /** Makes the next apply of this object reach Kubernetes. */
    void forget(HasMetadata object) {
        recent.remove(keyOf(object));
    }

    private String keyOf(HasMetadata object) {
        return resource.getMetadata().getUid() + "/" + object.getKind() + "/"
                + object.getMetadata().getName();
    }

    /**
     * Creates a Secret, or replaces the version that was read. So no password is ever overwritten by accident. Secrets
     * have no owner, because the data that they protect outlives the resource.
     */
    void store(Secret secret, Optional<Secret> read) {
        if (read.isEmpty()) {
            client.resource(secret).inNamespace(namespace).create();
        } else {
            requireOwn(read.get());
            client.resource(read.get()
                            .edit()
                            .withStringData(secret.getStringData())
                            .build())
                    .update();
        }
    }

    /** @param path leads to the one field that changes */
    void patch(Class<? extends HasMetadata> type, String name, Object value, String... path) {
        Object patch = value;
        for (int i = path.length - 1; i >= 0; i--) {
            patch = Map.of(path[i], patch);
        }
        client.resources(type)
                .inNamespace(namespace)
                .withName(name)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        client.getKubernetesSerialization().asJson(patch));
    }

    /** Fails if the object has changed since it was read. */
    void delete(HasMetadata read) {
        forget(read);
        client.resource(read).lockResourceVersion().delete();
    }

    /** Returns once the object is gone. Its pods keep running, and a new object with its selector adopts them. */
    void deleteWithoutPods(HasMetadata object) {
        forget(object);
        client.resource(object)
                .inNamespace(namespace)
                .withPropagationPolicy(DeletionPropagation.ORPHAN)
                .withTimeout(DELETION_SECONDS, TimeUnit.SECONDS)
                .delete();
    }

    /** A lost event must not stop the work that it describes. */
    void report(String type, String reason, String message) {
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        Event event = new EventBuilder()
                .withNewMetadata()
                .withGenerateName(resource.getMetadata().getName() + "-")
                .endMetadata()
                .withNewInvolvedObject()
                .withApiVersion(resource.getApiVersion())
                .withKind(resource.getKind())
                .withNamespace(namespace)
                .withName(resource.getMetadata().getName())
                .withUid(resource.getMetadata().getUid())
                .endInvolvedObject()
                .withNewSource("trivet-operator", null)
                .withType(type)
                .withReason(reason)
                .withMessage(message)
                .withFirstTimestamp(now)
                .withLastTimestamp(now)
                .build();
        try {
            client.resource(event).inNamespace(namespace).create();
        } catch (KubernetesClientException refused) {
            LOG.warn("cannot write an event: {}", refused.getMessage());
        }
    }

    static Map<String, String> contentOf(Optional<Secret> secret) {
        Map<String, String> content = new HashMap<>();
        secret.map(Secret::getData)
                .orElse(Map.of())
                .forEach((key, value) ->
                        content.put(key, new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
        return content;
    }

    static boolean isComponent(HasMetadata object, String component) {
        return component.equals(object.getMetadata().getLabels().get(DesiredCluster.COMPONENT_LABEL));
    }

    private boolean isOwn(HasMetadata object) {
        return resource.getMetadata()
                .getName()
                .equals(object.getMetadata().getLabels().get(DesiredCluster.LABEL));
    }

    /** An application often has a Service with the name that one would also give to its cluster. */
    <T extends HasMetadata> T requireOwn(T existing) {
        if (!isOwn(existing)) {
            throw new IllegalStateException(
                    "The " + existing.getKind() + " " + existing.getMetadata().getName()
                            + " belongs to something else, and was not changed."
                            + " Rename it, or give the cluster another name.");
        }
        return existing;
    }
}
