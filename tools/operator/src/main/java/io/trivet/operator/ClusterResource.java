package io.trivet.operator;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import io.trivet.operator.manifest.DesiredCluster;
import java.util.List;

/** The resource. Its spec stays JSON, because the definition in deploy/helm is the only description of its fields. */
@Group("trivet.io")
@Version("v1alpha1")
@Kind("TrivetCluster")
public final class ClusterResource extends CustomResource<ObjectNode, ClusterResource.Status> implements Namespaced {
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Status(
            Long observedGeneration,
            int workers,
            String readyWorkers,
            String selector,
            String version,
            String lastBackup,
            String summary,
            List<Condition> conditions) {
        static final Status NONE = new Status(null, 0, null, null, null, null, null, List.of());
    }

    /** The definition requires a spec, so only {@link SpecSizeLimit} can have removed it. */
    boolean hasOversizedSpec() {
        return getSpec() == null;
    }

    /** Asks the stored status, because the answer is needed before any change, and also while no worker responds. */
    boolean runsTrivet1() {
        return getStatus() != null && String.valueOf(getStatus().version()).startsWith("1.");
    }

    /** A cluster of Trivet 1 stays paused, because no pod with a newer image could join it. */
    DesiredCluster desired() {
        ObjectNode spec =
                runsTrivet1() && !hasOversizedSpec() ? getSpec().deepCopy().put("paused", true) : getSpec();
        return new DesiredCluster(getMetadata().getName(), getMetadata().getNamespace(), spec);
    }
}
