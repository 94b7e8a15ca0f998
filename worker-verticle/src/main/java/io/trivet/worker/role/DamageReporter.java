package io.trivet.worker.role;

import io.trivet.core.consensus.protocol.KeyInDoubtException;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.node.ClusterNode;
import io.trivet.transport.message.RpcRequest;
import io.vertx.core.json.Json;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs damage, and passes it to the records of the damaged worker. An instance runs on the main event loop. */
record DamageReporter(ClusterNode node, DamageRecords records, IntSupplier self) {
    // LogRateLimit limits each logger. Doubts and each kind of damage have their own, so none hides another.
    private static final Logger LOG = LoggerFactory.getLogger(RowDamage.class);
    private static final Logger DOUBTS = LoggerFactory.getLogger(KeyInDoubtException.class);
    private static final long TIMEOUT_MILLIS = 5_000;

    void report(RowDamage damage) {
        Optional<ClusterMap> map = node.membership().maps().newest();
        String worker = map.flatMap(known -> known.worker(damage.worker()))
                .map(WorkerInfo::name)
                .orElse("this worker");
        Logger log = LoggerFactory.getLogger(LOG.getName() + "." + damage.kind());
        log.warn("The database of {} is damaged: {}. 'trivet status' counts further rows.", worker, describe(damage));
        if (damage.worker() == self.getAsInt()) {
            records.add(damage);
        } else {
            node.membership()
                    .directory()
                    .laneAddress(damage.worker(), damage.partition())
                    .ifPresent(address -> send(address, damage));
        }
    }

    /** A lost report only lowers a count, because the scrub finds lasting damage again. */
    private void send(String address, RowDamage damage) {
        node.endpoint()
                .send(
                        address,
                        new RpcRequest.ReportDamage(damage.partition(), damage.key(), damage.kind()),
                        TIMEOUT_MILLIS)
                .onFailure(cause -> LOG.debug("Cannot report damage to {}: {}", address, cause.getMessage()));
    }

    static String describe(RowDamage damage) {
        String row = "the row of " + describe(damage.partition(), damage.key());
        return switch (damage.kind()) {
            case WRONG -> row + " is missing or outdated. The leader repairs it. Check the disk";
            case UNREADABLE -> row + " is unreadable. The leader tries to repair it. Check the disk";
            case UNREPAIRABLE -> row + " cannot be repaired. Run 'trivet refill' on that worker";
            case BAD_PAGE -> "a page of partition " + damage.partition() + " is unreadable. Run 'trivet scrub'";
        };
    }

    /** Without the quoting, a key could forge a line of the log. */
    private static String describe(int partition, Bytes key) {
        return key.equals(PartitionMetadata.KEY)
                ? "the metadata of partition " + partition
                : "the key " + Json.encode(key.text());
    }

    static void logDoubt(int partition, Bytes key) {
        DOUBTS.error(
                "Requests fail, because {} is in doubt: a replica is damaged, and too few others answer. "
                        + "Start the workers that are down. If none can return, run 'trivet scrub --resolve'.",
                describe(partition, key));
    }
}
