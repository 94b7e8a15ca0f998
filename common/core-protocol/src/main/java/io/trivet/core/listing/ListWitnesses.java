package io.trivet.core.listing;

import io.trivet.api.impl.KeyHash;
import io.trivet.core.Scheduler;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.data.KeySpan;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gets a second voter's keys for each partition of a list. One request covers all partitions that two lanes share. */
final class ListWitnesses {
    private static final int MAX_ATTEMPTS = 5;

    /** Each attempt waits this many times as long as the previous one, so that slow witnesses get little extra load. */
    private static final int PATIENCE_FACTOR = 4;

    private static final long AVOID_MILLIS = 1_000;

    /** Until when each worker that has failed or was late comes last. */
    private final Map<Integer, Long> avoidedUntil = new HashMap<>();

    private record Lane(int worker, String name) {}

    private record Candidates(WorkerSet voters, WorkerSet behind) {}

    /**
     * Returns pages without values, or none if the leader is the only voter.
     *
     * @param own the leader's own query. A witness counts as late only after that query has ended.
     */
    Future<List<ListPage>> ask(LeaderGroup group, KeySpan span, int limit, Future<?> own) {
        return new Check(group, span, limit, own).ask(group.leaders(), 1);
    }

    private final class Check {
        private final LeaderGroup group;
        private final ReplicaEnvironment env;
        private final KeySpan span;
        private final int limit;
        private final Future<Long> ownMillis;

        Check(LeaderGroup group, KeySpan span, int limit, Future<?> own) {
            this.group = group;
            this.env = group.env();
            this.span = span;
            this.limit = limit;
            long start = env.scheduler().nowMillis();
            this.ownMillis = own.map(done -> env.scheduler().nowMillis() - start);
        }

        Future<List<ListPage>> ask(List<Leader> leaders, int attempt) {
            Map<Lane, List<Leader>> byLane = new LinkedHashMap<>();
            // Many partitions have the same voters, and choosing for each would cost a fifth of the whole list.
            Map<Candidates, Optional<Integer>> chosen = new HashMap<>();
            for (Leader leader : leaders) {
                Candidates candidates =
                        new Candidates(leader.leadership().config().voters(), leader.replicasBehind());
                chosen.computeIfAbsent(candidates, this::choose).ifPresent(worker -> {
                    Lane lane = new Lane(
                            worker,
                            env.client().laneOf(worker, leader.leadership().partition()));
                    byLane.computeIfAbsent(lane, first -> new ArrayList<>()).add(leader);
                });
            }
            List<Future<List<ListPage>>> answers = new ArrayList<>();
            byLane.forEach((lane, some) -> answers.add(askWithRetries(lane.worker, some, attempt)));
            return Future.all(answers)
                    .map(done -> answers.stream()
                            .flatMap(pages -> pages.result().stream())
                            .toList());
        }

        /** Among equally good voters, the one that follows the leader by number gets all requests. */
        private Optional<Integer> choose(Candidates candidates) {
            long now = env.scheduler().nowMillis();
            Comparator<Integer> bestFirst = Comparator.comparing(env.client()::isUnreachable)
                    .thenComparingLong(worker -> Math.max(now, avoidedUntil.getOrDefault(worker, now)))
                    .thenComparing(candidates.behind::contains)
                    .thenComparingLong(env.client().health().roundTrips()::millisTo)
                    .thenComparing(worker -> worker < env.self());
            return candidates.voters.without(env.self()).stream().boxed().min(bestFirst);
        }

        /** The first answer counts, also if it is late. */
        private Future<List<ListPage>> askWithRetries(int worker, List<Leader> leaders, int attempt) {
            Promise<List<ListPage>> pages = Promise.promise();
            Promise<Void> missing = Promise.promise();
            send(worker, leaders).onComplete(page -> pages.tryComplete(List.of(page)), any -> missing.tryComplete());
            ownMillis.onSuccess(millis -> {
                long patience = (long) Math.pow(PATIENCE_FACTOR, attempt - 1)
                        * env.timeLimits().hedgeMillis();
                Scheduler.Cancellable timer = env.scheduler().schedule(millis + patience, missing::tryComplete);
                pages.future().onComplete(done -> timer.cancel());
            });
            missing.future()
                    .compose(noAnswer -> retry(worker, leaders, attempt, pages.future()))
                    .onComplete(pages::tryComplete, pages::tryFail);
            return pages.future();
        }

        /** The confirmation tells a replaced leader why it is refused, and gets a missing promise from the witness. */
        private Future<List<ListPage>> retry(
                int worker, List<Leader> leaders, int attempt, Future<List<ListPage>> earlier) {
            avoidedUntil.put(worker, env.scheduler().nowMillis() + AVOID_MILLIS);
            return attempt == MAX_ATTEMPTS
                    ? Future.failedFuture("no other replica has checked the list")
                    : group.confirm().compose(confirmed -> earlier.isComplete() ? earlier : ask(leaders, attempt + 1));
        }

        private Future<ListPage> send(int worker, List<Leader> leaders) {
            List<ReplicaRequest.PartitionBallot> ballots = leaders.stream()
                    .map(Leader::leadership)
                    .map(leading -> new ReplicaRequest.PartitionBallot(leading.partition(), leading.ballot()))
                    .toList();
            int share =
                    KeyHash.likelyShare(limit, leaders.size(), group.leaders().size());
            return env.client()
                    .send(worker, new ReplicaRequest.ListSpan(ballots, span, share))
                    .map(response -> ((ReplicaResponse.SpanPage) response).page());
        }
    }
}
