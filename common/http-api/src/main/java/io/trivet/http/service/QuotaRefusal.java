package io.trivet.http.service;

import io.trivet.api.impl.SizeText;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Condition;
import io.trivet.core.quota.QuotaStatus;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.Quota;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Names the quota that has refused a write. A leader refuses it in the same way as a write to full disks. */
record QuotaRefusal(ClusterInfo cluster) {
    /** Returns the result, or throws a {@link ProblemException} if a quota has refused the write. */
    GatewayResult check(Bytes key, GatewayResult result) {
        check(result, key::startsWith);
        return result;
    }

    TransactionOutcome check(TransactionRequest transaction, TransactionOutcome outcome) {
        if (outcome instanceof TransactionOutcome.Undecided undecided) {
            // Even a read or a condition may be refused, because it can need an intent on a key without a row.
            check(
                    undecided.result(),
                    prefix -> Stream.concat(
                                    transaction.operations().stream().map(TransactionRequest.Item::key),
                                    transaction.conditions().stream().map(Condition::key))
                            .anyMatch(key -> key.startsWith(prefix)));
        }
        return outcome;
    }

    private void check(GatewayResult result, Predicate<Bytes> writesIn) {
        if (result instanceof GatewayResult.NotApplied refusal && refusal.reason() == GatewayResult.Reason.DISK_FULL) {
            Optional<QuotaStatus> strictest = cluster.quotas().stream()
                    .filter(status -> writesIn.test(status.quota().prefix()))
                    .max(Comparator.comparing(QuotaStatus::rule).thenComparing(QuotaStatus::percent))
                    .filter(status -> status.isFull() || !hasFullDisk());
            if (strictest.isPresent()) {
                throw OutcomeMapper.withId(problem(strictest.get()), result.id());
            }
        }
    }

    private boolean hasFullDisk() {
        return cluster.nodes().stream().anyMatch(node -> node.disk().isAtLeast(DiskLevel.FULL));
    }

    private static ProblemException problem(QuotaStatus status) {
        Quota quota = status.quota();
        String prefix = quota.prefix().text();
        if (!status.isFull()) {
            // The leader's node is still counting, or its numbers are a second older or newer than those of this node.
            return new ProblemException(
                    ProblemType.UNAVAILABLE,
                    "The quota of '" + prefix + "' may be full, and its keys are being counted."
                            + " Nothing was changed by this request. Retry it in a second.");
        }
        return new ProblemException(
                        ProblemType.DISK_FULL,
                        "The quota of '" + prefix + "' is full. It allows "
                                + SizeText.quotaLimits(quota.maxBytes(), quota.maxKeys())
                                + ". Nothing was changed by this request. " + status.advice())
                .withField("title", "Quota full")
                .withField("quota", prefix);
    }
}
