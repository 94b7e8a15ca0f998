package io.trivet.watch.hub;

import io.trivet.core.Scheduler;
import io.trivet.watch.Changes.Part;
import io.trivet.watch.Poll;
import io.trivet.watch.Poll.Place;
import io.trivet.watch.Position;
import io.trivet.watch.WatchRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Asks the leaders what those have missed who came with an id: a few questions at a time, for all may come at once, and
 * for each only while it has room.
 */
final class CatchingUp {
    private static final int AT_ONCE = 16;
    /** Partitions in a question. Some have 256 KiB to tell, and what finds no room was fetched in vain. */
    private static final int MOST_PLACES = 16;

    private static final long LIMIT = 3_000;

    private final Leaders leaders;
    private final Feeds feeds;
    private final WatchRules rules;
    private final Scheduler timing;
    private final Set<Member> waiting = new LinkedHashSet<>();
    /** Partitions of which nothing could be told. Nobody asks for them again before the hub goes on. */
    private final Set<Integer> silent = new HashSet<>();

    private int asking;

    CatchingUp(Leaders leaders, Feeds feeds, WatchRules rules, Scheduler timing) {
        this.leaders = leaders;
        this.feeds = feeds;
        this.rules = rules;
        this.timing = timing;
    }

    /** In turns: who cannot catch up for a while must keep nobody else from it. */
    void goOn(List<Member> members) {
        silent.clear();
        members.stream().filter(Member::mustCatchUp).forEach(waiting::add);
        next();
    }

    /** Who has no room is looked at again when the hub goes on. */
    private void next() {
        while (asking < AT_ONCE && !waiting.isEmpty()) {
            Member member = waiting.iterator().next();
            waiting.remove(member);
            if (member.mustCatchUp() && member.hasRoom()) {
                ask(member);
            }
        }
    }

    /**
     * One lane at a time, or the nearest would always answer first and take the room. One that does not answer holds up
     * no other for longer than until the hub goes on. Only of partitions that all are told of already: what comes after
     * the answer comes that way.
     */
    private void ask(Member member) {
        Map<String, List<Place>> byLane = new LinkedHashMap<>();
        for (Place place : member.behind().toAsk()) {
            Optional<Position> told = feeds.position(place.partition());
            if (told.filter(place.position()::equals).isPresent()) {
                member.caughtUp(place.partition(), place.position());
            } else if (told.isPresent() && !silent.contains(place.partition())) {
                leaders.address(place.partition())
                        .ifPresent(address -> byLane.computeIfAbsent(address, first -> new ArrayList<>())
                                .add(place));
            }
        }
        byLane.entrySet().stream().findFirst().ifPresent(lane -> ask(member, lane.getKey(), lane.getValue()));
    }

    private void ask(Member member, String address, List<Place> all) {
        List<Place> places = all.stream().limit(MOST_PLACES).toList();
        asking++;
        member.behind().asks(places);
        leaders.ask(address, new Poll(places, member.wanted().values(), 0), LIMIT)
                .onSuccess(changes -> tell(member, places, changes.parts()))
                .onComplete(answer -> answered(member, places));
    }

    private void tell(Member member, List<Place> places, List<Part> parts) {
        if (parts.isEmpty()) {
            places.forEach(place -> silent.add(place.partition()));
        }
        parts.forEach(part -> feeds.position(part.partition()).ifPresent(others -> member.missed(part, others, rules)));
    }

    /** Who was told nothing would be told nothing now either, and waits until the hub goes on. */
    private void answered(Member member, List<Place> places) {
        asking--;
        if (member.behind().wasAnswered(places)) {
            waiting.add(member);
        }
        // Not from here: an answer may be there as soon as it is asked for, and the next one within it.
        timing.runAtEndOfTurn(this::next);
    }
}
