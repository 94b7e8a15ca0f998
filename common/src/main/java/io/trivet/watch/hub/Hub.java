package io.trivet.watch.hub;

import io.trivet.cluster.ClusterMap;
import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.watch.Changes.Part;
import io.trivet.watch.Position;
import io.trivet.watch.WatchRules;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * All who watch at one gateway. They share what the leaders tell; who wants the same is told by the same object. While
 * nobody watches, and for a while after the last one, nothing is asked.
 */
public final class Hub {
    private static final long MARK_EVERY = 1_000;
    private static final long LINGER = 30_000;

    private final Leaders leaders;
    private final Scheduler timing;
    private final Bounds bounds;
    private final Feeds feeds;
    private final CatchingUp catchingUp;
    private final Map<Wanted, Set<Member>> members = new LinkedHashMap<>();
    private final List<Covering> coverings = new ArrayList<>();
    private volatile int count;
    private boolean running;
    private boolean closed;
    private boolean moved;
    private boolean missing;
    private long recoveredIn;
    private long markAt;
    private long aliveAt;
    private long idleSince;

    /**
     * @param watchers how many may watch at a time
     * @param heartbeat milliseconds between two signs of life
     */
    public record Bounds(int watchers, long heartbeat) {}

    public Hub(Leaders leaders, Scheduler timing, WatchRules rules, Bounds bounds) {
        this.leaders = leaders;
        this.timing = timing;
        this.bounds = bounds;
        this.feeds = new Feeds(leaders, this::told);
        this.catchingUp = new CatchingUp(leaders, feeds, rules, timing);
    }

    /** Somebody who waits until a partition is told of. */
    private record Covering(Member member, int partition, Promise<Void> covered) {}

    /**
     * Begins to watch; nothing is told before this returns. Nothing when there are too many already, or there is no map
     * yet.
     */
    public Optional<Subscription> watch(Wanted wanted, Optional<Positions> since, Listener listener) {
        Optional<ClusterMap> map = leaders.map();
        if (closed || map.isEmpty() || count >= bounds.watchers()) {
            return Optional.empty();
        }
        Optional<Positions> own = since.filter(positions -> isOf(map.get(), positions));
        Member member = new Member(wanted, listener, own, since.isPresent() && own.isEmpty());
        members.computeIfAbsent(wanted, first -> new LinkedHashSet<>()).add(member);
        count++;
        wantValues();
        run(map.get());
        return Optional.of(new Seat(member, map.get()));
    }

    private static boolean isOf(ClusterMap map, Positions positions) {
        return positions.isWhole()
                && positions.cluster() == cluster(map)
                && positions.partitions() == map.partitions().size();
    }

    /** After an operator gave something up it is another: ids from before may stand for what is no more. */
    private static int cluster(ClusterMap map) {
        return map.clusterId().hashCode() ^ Long.hashCode(map.recoveredIn());
    }

    private void wantValues() {
        feeds.wantValues(members.keySet().stream().anyMatch(Wanted::values));
    }

    /** A place at the hub. */
    private final class Seat implements Subscription {
        private final Member member;
        private final ClusterMap map;

        Seat(Member member, ClusterMap map) {
            this.member = member;
            this.map = map;
        }

        @Override
        public Future<Void> covers(Bytes key) {
            Promise<Void> covered = Promise.promise();
            if (!member.isOver()) {
                coverings.add(new Covering(member, map.partitionOf(key.array()), covered));
                cover();
            }
            return covered.future();
        }

        @Override
        public void end() {
            leave(member);
        }
    }

    private void leave(Member member) {
        if (member.isOver()) {
            return;
        }
        member.end();
        Set<Member> group = members.get(member.wanted());
        group.remove(member);
        if (group.isEmpty()) {
            members.remove(member.wanted());
            wantValues();
        }
        count--;
        idleSince = timing.nowMillis();
        coverings.removeIf(covering -> covering.member == member);
    }

    // ---------------------------------------------------------------- what goes on while somebody watches

    private void run(ClusterMap map) {
        if (!running) {
            running = true;
            recoveredIn = map.recoveredIn();
            markAt = timing.nowMillis() + MARK_EVERY;
            aliveAt = timing.nowMillis() + bounds.heartbeat();
            // In a turn of its own: nobody is told anything before he knows that he watches.
            timing.schedule(1, this::turn);
        }
    }

    private void turn() {
        if (closed || count == 0 && timing.nowMillis() - idleSince > LINGER) {
            running = false;
            feeds.stop();
            return;
        }
        timing.schedule(Feeds.LOOK_EVERY, this::turn);
        lookForLosses();
        feeds.look();
        catchingUp.goOn(all());
        cover();
        beReady();
        if (timing.nowMillis() >= markAt) {
            markAt = timing.nowMillis() + MARK_EVERY;
            mark();
        }
        if (timing.nowMillis() >= aliveAt) {
            aliveAt = timing.nowMillis() + bounds.heartbeat();
            tellAll(new Told.Alive());
        }
    }

    /** What an operator gave up has been told, and is no more; no leader knows of it, so none can say so. */
    private void lookForLosses() {
        long present = leaders.map().map(ClusterMap::recoveredIn).orElse(recoveredIn);
        if (present != recoveredIn) {
            recoveredIn = present;
            moved = true;
            missing = true;
            all().forEach(Member::owesReset);
        }
    }

    private void tellAll(Told told) {
        all().forEach(member -> member.tell(told));
    }

    private List<Member> all() {
        return members.values().stream().flatMap(Set::stream).toList();
    }

    private void told(Part part) {
        moved = true;
        missing |= part.missing();
        for (Map.Entry<Wanted, Set<Member>> group : List.copyOf(members.entrySet())) {
            Told.Changed told = new Told.Changed(group.getKey().of(part.changes()));
            List.copyOf(group.getValue()).forEach(member -> member.follow(part, told));
        }
        cover();
    }

    private void cover() {
        List<Covering> covered = coverings.stream()
                .filter(covering ->
                        feeds.position(covering.partition).isPresent() && !covering.member.isBehind(covering.partition))
                .toList();
        coverings.removeAll(covered);
        covered.forEach(covering -> covering.covered.tryComplete());
    }

    private boolean isWhole() {
        return leaders.map().map(map -> map.partitions().size()).orElse(-1)
                == feeds.positions().size();
    }

    private void beReady() {
        if (!isWhole()) {
            return;
        }
        List<Member> due = all().stream().filter(Member::canBeReady).toList();
        if (!due.isEmpty()) {
            String id = id();
            due.forEach(member -> member.becomesReady(id));
        }
        all().stream().filter(member -> !member.isReady()).forEach(Member::waits);
    }

    /** The same id for all: it stands for what those who are ready have been told. */
    private void mark() {
        if (missing && !isWhole()) {
            // Nobody is ready yet, and all are told then. But who waits for a key may have waited for what is missing.
            missing = false;
            tellAll(new Told.Missing());
        }
        if (!isWhole() || !moved) {
            return;
        }
        String id = id();
        Told told = missing ? new Told.Reset(id) : new Told.Mark(id);
        moved = false;
        missing = false;
        if (told instanceof Told.Reset || !id.isEmpty()) {
            all().stream().filter(Member::isReady).forEach(member -> member.tell(told));
        }
    }

    private String id() {
        ClusterMap map = leaders.map().orElseThrow();
        Map<Integer, Position> positions = feeds.positions();
        return Ids.text(new Positions(cluster(map), map.partitions().size(), positions));
    }

    // ---------------------------------------------------------------- from outside

    /** Tells everybody that it is over. */
    public void close() {
        closed = true;
        tellAll(new Told.End());
    }

    /** How many watch now. From any thread. */
    public int watchers() {
        return count;
    }
}
