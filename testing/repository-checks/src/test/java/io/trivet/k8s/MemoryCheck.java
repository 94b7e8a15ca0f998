package io.trivet.k8s;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks that each program fits into its container's memory limit, and that the request equals the limit. */
final class MemoryCheck implements ManifestCheck {
    private static final long MEGABYTE = 1 << 20;
    /** Room for classes, compiled code and threads. The limit in compose.yaml leaves the same amount. */
    private static final long JVM_OVERHEAD_MEGABYTES = 200;

    private static final Pattern SHARED_BUFFERS = Pattern.compile("shared_buffers=(\\d+)MB");

    @Override
    public void check(Manifests manifests, Problems problems) {
        manifests.workloads().forEach(workload -> {
            workload.containers().forEach(container -> {
                Map<String, Quantity> limits = container.getResources().getLimits();
                Map<String, Quantity> requests = container.getResources().getRequests();
                problems.require(
                        limits.containsKey("memory")
                                && limits.get("memory").equals(requests.get("memory"))
                                && limits.containsKey("cpu")
                                && requests.containsKey("cpu"),
                        "%s needs CPU and memory limits and requests, with equal values for memory",
                        container.getName());
            });
            checkJvm(workload.trivet(), problems);
            workload.postgres().ifPresent(postgres -> checkPostgres(postgres, problems));
        });
    }

    private static long limitMegabytes(Container container) {
        return Optional.ofNullable(container.getResources().getLimits().get("memory"))
                .map(limit -> Quantity.getAmountInBytes(limit).longValue() / MEGABYTE)
                .orElse(0L);
    }

    private static void checkJvm(Container trivet, Problems problems) {
        long limit = limitMegabytes(trivet);
        long heap = limit * ProductFacts.heapPercentage() / 100;
        // NodeMain sets this limit.
        long direct = heap / 2;
        problems.require(
                heap + direct + JVM_OVERHEAD_MEGABYTES <= limit,
                "%s may use a heap of %s MB and %s MB of buffers plus overhead, but its limit is %s MB",
                trivet.getName(),
                heap,
                direct,
                limit);
    }

    private static void checkPostgres(Container postgres, Problems problems) {
        Matcher shared = SHARED_BUFFERS.matcher(String.join(" ", postgres.getArgs()));
        long buffers = shared.find() ? Long.parseLong(shared.group(1)) : 128;
        problems.require(buffers <= limitMegabytes(postgres) / 2, "PostgreSQL's shared buffers do not fit its memory");
    }
}
