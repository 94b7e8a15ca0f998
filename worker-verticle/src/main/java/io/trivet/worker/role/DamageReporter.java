package io.trivet.worker.role;

import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.upgrade.Release;
import io.trivet.node.ClusterNode;
import io.trivet.transport.message.RpcRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs damage, and passes it to the records of the damaged worker. Use it only on the main event loop. */
final class DamageReporter {
    private static final Logger LOG = LoggerFactory.getLogger(DamageReporter.class);
    private static final long LOG_PAUSE_MILLIS = 60_000;
    private static final long TIMEOUT_MILLIS = 5_000;

    private final ClusterNode node;
    private final DamageRecords records;
    private final IntSupplier self;
    private final Map<Subject, Long> nextLogMillis = new HashMap<>();

    private record Subject(int worker, RowDamage.Kind kind) {}

    DamageReporter(ClusterNode node, DamageRecords records, IntSupplier self) {
        this.node = node;
        this.records = records;
        this.self = self;
    }

    DamageRecords records() {
        return records;
    }

    void report(RowDamage damage) {
        Optional<ClusterMap> map = node.membership().maps().newest();
        log(
                damage,
                map.flatMap(known -> known.worker(damage.worker()))
                        .map(WorkerInfo::name)
                        .orElse("this worker"));
        if (damage.worker() == self.getAsInt()) {
            records.add(damage);
        } else if (map.filter(ClusterMap::hasThirdVersion)
                .isPresent()) {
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

    private void log(RowDamage damage, String worker) {
        Subject subject = new Subject(damage.worker(), damage.kind());
        long now = node.membership().loop().nowMillis();
        if (now < nextLogMillis.getOrDefault(subject, now)) {
            return;
        }
        nextLogMillis.put(subject, now + LOG_PAUSE_MILLIS);
        String state = switch (damage.kind()) {
            case WRONG -> "is missing or outdated. The leader repairs it. Check the disk";
            case UNREADABLE -> "is unreadable. The leader tries to repair it. Check the disk";
            case UNREPAIRABLE -> "cannot be repaired. Run 'trivet refill' on that worker";
        };
        LOG.warn(
                "The database of {} is damaged: the row of the key {} {}. 'trivet status' counts further rows.",
                worker,
                LaneEvents.quote(damage.key()),
                state);
    }
}
