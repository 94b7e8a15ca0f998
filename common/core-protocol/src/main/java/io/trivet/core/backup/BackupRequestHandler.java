package io.trivet.core.backup;

import io.trivet.core.Scheduler;
import io.trivet.core.backup.BackupRequest.Step;
import io.trivet.core.backup.BackupResponse.Status;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.KeyInDoubtException;
import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.history.HistoryRules;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Answers the backup requests for the partitions that one lane leads, and limits what they can hold. */
public final class BackupRequestHandler {
    /** Enough for more than 100,000 short keys. A gateway takes the outdated keys about once a second. */
    public static final long DEFAULT_OUTDATED_BYTES = 16 << 20;

    /** Includes the backups of gateways that have died in the last minute. */
    private static final int MAX_BACKUPS = 8;

    private static final long MAX_SILENCE_MILLIS = 60_000;

    private final Scheduler scheduler;
    private final Supplier<Optional<LaneReplicas>> replicas;
    private final Limit budget;
    private final Limit backupCount;
    private final Map<UUID, Backup> backups = new LinkedHashMap<>();

    private static final class Backup {
        private final Map<Integer, BackupSession> sessions = new LinkedHashMap<>();
        private long lastRequestMillis;
    }

    /** @param replicas returns empty while the lane has none */
    public BackupRequestHandler(
            Scheduler scheduler,
            LimitRegistry limits,
            Supplier<Optional<LaneReplicas>> replicas,
            long maxOutdatedBytes) {
        this.scheduler = scheduler;
        this.replicas = replicas;
        this.budget = limits.open(LimitName.BACKUP_CHANGES, maxOutdatedBytes);
        this.backupCount = limits.open(LimitName.BACKUP_SESSIONS, MAX_BACKUPS);
    }

    public Future<BackupResponse> handle(BackupRequest request) {
        if (request.step() instanceof Step.End) {
            end(request.backup());
            return respond(Status.DONE);
        }
        Optional<Leader> leader = replicas.get().flatMap(lane -> lane.activeLeader(request.partition()));
        return leader.map(leading -> handle(request, leading).recover(cause -> respond(statusOf(cause))))
                .orElseGet(() -> respond(Status.NOT_NOW));
    }

    private static Status statusOf(Throwable cause) {
        return cause instanceof KeyInDoubtException ? Status.IN_DOUBT : Status.NOT_NOW;
    }

    private Future<BackupResponse> handle(BackupRequest request, Leader leader) {
        if (request.step() instanceof Step.RaiseFencingFloor raise) {
            return raiseFloor(raise.floor(), leader).map(BackupResponse.of(Status.DONE));
        }
        if (request.step() instanceof Step.InstallHistoryRules install) {
            return install(install.rules(), leader).map(BackupResponse.of(Status.DONE));
        }
        Optional<Backup> backup = Optional.ofNullable(backups.get(request.backup()));
        backup.ifPresent(known -> known.lastRequestMillis = scheduler.nowMillis());
        Optional<BackupSession> session = backup.map(known -> known.sessions.get(request.partition()));
        if (session.filter(known -> known.isOutdated(request)).isPresent()) {
            return respond(Status.NOT_NOW);
        }
        if (request.step() instanceof Step.Start) {
            session.ifPresent(BackupSession::close);
            return respond(start(request, leader));
        }
        // A late start can have opened a session that began after the gateway's first page.
        return session.filter(known -> known.isOpen() && known.startedBy() == request.startedBy())
                .map(open -> open.handle(request))
                .orElseGet(() -> respond(Status.START_AGAIN));
    }

    /** A restore must work while a worker is down, so it cannot wait for that one (rule floor-stops-former-leaders). */
    private static Future<Void> raiseFloor(long floor, Leader leader) {
        ReplicaClient replicas = leader.leadership().env().client();
        return leader.cache()
                .updateMetadata(metadata -> metadata.withFencingFloorAtLeast(floor))
                .compose(chosen -> leader.leadership().awaitPromises(worker -> !replicas.isUnreachable(worker)));
    }

    /**
     * Running writes may have begun under the previous rules (rule install-history-rule-everywhere). A former leader
     * knows nothing of a new rule, and can store a write on any replica that lacks our promise. A later leader might
     * adopt that write, which has no history (rule new-history-needs-all-replicas).
     */
    private static Future<Void> install(HistoryRules rules, Leader leader) {
        return leader.cache()
                .updateMetadata(rules::installIn)
                .compose(chosen -> leader.cache().awaitRunningTasks())
                .compose(finished ->
                        rules.hasNewRule() ? leader.leadership().awaitPromises(any -> true) : Future.succeededFuture());
    }

    private Status start(BackupRequest request, Leader leader) {
        boolean known = backups.containsKey(request.backup());
        if (!leader.leadership().isVerified()) {
            return Status.NOT_NOW;
        } else if (!known && !backupCount.tryTake(1)) {
            return Status.FULL;
        }
        if (!known) {
            Backup backup = new Backup();
            backup.lastRequestMillis = scheduler.nowMillis();
            backups.put(request.backup(), backup);
            endWhenSilent(request.backup(), backup);
        }
        BackupSession session = new BackupSession(leader, request, new OutdatedKeys(budget), this::limitMemory);
        backups.get(request.backup()).sessions.put(request.partition(), session);
        session.open();
        return Status.DONE;
    }

    /** The largest session is likely to belong to a gateway that has died. */
    private void limitMemory() {
        while (!budget.hasRoom(0)) {
            budget.refuse();
            backups.values().stream()
                    .flatMap(backup -> backup.sessions.values().stream())
                    .max(Comparator.comparingInt(BackupSession::outdatedKeys))
                    .orElseThrow()
                    .close();
        }
    }

    private void endWhenSilent(UUID id, Backup backup) {
        if (backups.get(id) != backup) {
            return;
        }
        long remaining = backup.lastRequestMillis + MAX_SILENCE_MILLIS - scheduler.nowMillis();
        if (remaining > 0) {
            scheduler.schedule(remaining, () -> endWhenSilent(id, backup));
        } else {
            end(id);
        }
    }

    private void end(UUID id) {
        Optional.ofNullable(backups.remove(id))
                .ifPresent(backup -> List.copyOf(backup.sessions.values()).forEach(BackupSession::close));
        backupCount.set(backups.size());
    }

    private static Future<BackupResponse> respond(Status status) {
        return Future.succeededFuture(BackupResponse.of(status));
    }
}
