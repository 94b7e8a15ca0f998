package io.trivet.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.type.TypeReference;
import io.fabric8.kubernetes.api.model.DefaultKubernetesResourceList;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SpecSizeLimitTest {
    private static final KubernetesClient CLIENT = OperatorCommand.newClient();
    private static final KubernetesSerialization JSON = CLIENT.getKubernetesSerialization();

    @AfterAll
    static void close() {
        CLIENT.close();
    }

    private static String resource(String kind, String spec) {
        return """
                {"apiVersion": "trivet.io/v1alpha1", "kind": "%s",
                 "metadata": {"managedFields": [{"fieldsV1": %s}], "name": "demo",
                              "ownerReferences": [{"kind": "TrivetCluster"}, {"kind": "Café"}]},
                 "spec": %s, "status": {"workers": 4, "conditions": []}}
                """.formatted(kind, spec, spec);
    }

    private static String specWithValues(int count) {
        return "{\"a\":[" + "{},".repeat(count - 2) + "{}]}";
    }

    static Stream<String> oversizedSpecs() {
        return Stream.of(
                specWithValues(5001),
                "{\"a\":\"" + "x".repeat(300_000) + "\"}",
                "{\"a\":".repeat(2000) + "1" + "}".repeat(2000));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("oversizedSpecs")
    void aListLosesOnlyTheOversizedSpec(String spec) {
        String list = "{\"items\":[%s,%s]}"
                .formatted(resource("TrivetCluster", spec), resource("TrivetCluster", specWithValues(5000)));
        List<ClusterResource> read = JSON.unmarshal(
                        list, new TypeReference<DefaultKubernetesResourceList<ClusterResource>>() {})
                .getItems();
        assertTrue(read.get(0).hasOversizedSpec());
        assertFalse(read.get(1).hasOversizedSpec());

        ClusterResource.Status status = new StatusWriter(read.get(0)).statusOfOversizedSpec();
        assertTrue(status.summary().startsWith("The spec is too large"));
        assertEquals(4, status.workers());
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("oversizedSpecs")
    void aWatchEventLosesTheOversizedSpecAndItsManagedFields(String spec) {
        WatchEvent event = JSON.unmarshal("{\"object\":" + resource("TrivetCluster", spec) + "}", WatchEvent.class);
        ClusterResource read = JSON.convertValue(event.getObject(), ClusterResource.class);
        assertNull(read.getSpec());
        assertEquals(List.of(), read.getMetadata().getManagedFields());
    }

    @Test
    void aVeryLongFieldNameIsReadable() {
        String spec = "{\"" + "x".repeat(60_000) + "\":1}";
        assertFalse(JSON.unmarshal(resource("TrivetCluster", spec), ClusterResource.class)
                .hasOversizedSpec());
    }

    @Test
    void aLongRefusalIsShortenedForTheStatus() {
        List<String> problems = new ArrayList<>();
        ClusterReconciler.attempt("update the nodes", problems, () -> {
            throw new IllegalArgumentException("x".repeat(1_000_000));
        });
        assertTrue(problems.get(0).length() < 3000);
    }

    @Test
    void otherKindsKeepTheirSpec() {
        GenericKubernetesResource read =
                JSON.unmarshal(resource("Other", specWithValues(5001)), GenericKubernetesResource.class);
        assertEquals(5000, read.<List<?>>get("spec", "a").size());
    }
}
