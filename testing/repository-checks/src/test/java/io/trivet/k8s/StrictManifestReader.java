package io.trivet.k8s;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.openshift.api.model.monitoring.v1.ServiceMonitor;
import java.io.IOException;
import java.io.Serial;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses rendered manifests into typed objects. It rejects unknown fields, like {@code kubectl apply
 * --validate=strict}.
 */
final class StrictManifestReader {
    private static final Map<String, Class<? extends HasMetadata>> TYPES = Stream.of(
                    ConfigMap.class,
                    Namespace.class,
                    Secret.class,
                    Service.class,
                    ServiceAccount.class,
                    Role.class,
                    RoleBinding.class,
                    Deployment.class,
                    StatefulSet.class,
                    HorizontalPodAutoscaler.class,
                    NetworkPolicy.class,
                    PodDisruptionBudget.class,
                    ServiceMonitor.class)
            .collect(Collectors.toMap(
                    type -> HasMetadata.getApiVersion(type) + " " + HasMetadata.getKind(type), Function.identity()));

    private static final ObjectMapper YAML = YAMLMapper.builder()
            .annotationIntrospector(new IgnoreAnySetters())
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(YAMLParser.Feature.EMPTY_STRING_AS_NULL)
            .build();

    private StrictManifestReader() {}

    static Manifests read(String rendered) {
        try (var documents = YAML.readerFor(JsonNode.class).<JsonNode>readValues(rendered)) {
            List<JsonNode> nodes = documents.readAll();
            return new Manifests(
                    nodes.stream().map(StrictManifestReader::object).toList());
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static HasMetadata object(JsonNode node) {
        String type = node.path("apiVersion").asText() + " " + node.path("kind").asText();
        // These tests have no types for cert-manager, so its fields are not validated.
        if (type.startsWith("cert-manager.io/v1 ")) {
            return new ObjectMapper().convertValue(node, GenericKubernetesResource.class);
        }
        Class<? extends HasMetadata> known = Optional.<Class<? extends HasMetadata>>ofNullable(TYPES.get(type))
                .orElseThrow(() -> new IllegalArgumentException("unsupported kind: " + type));
        return YAML.convertValue(node, known);
    }

    /** Stops Fabric8's types from collecting unknown fields in a map. */
    private static final class IgnoreAnySetters extends JacksonAnnotationIntrospector {
        @Serial
        private static final long serialVersionUID = 1;

        @Override
        public Boolean hasAnySetter(Annotated annotated) {
            return false;
        }
    }
}
