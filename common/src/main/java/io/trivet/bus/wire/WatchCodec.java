package io.trivet.bus.wire;

import io.trivet.core.watch.Change;
import io.trivet.core.watch.Change.Kind;
import io.trivet.core.watch.Change.Metadata;
import io.trivet.core.watch.ChangeBatch;
import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import io.trivet.core.watch.ChangePoll;
import io.trivet.core.watch.ChangePoll.PartitionPosition;
import io.trivet.core.watch.WatchPosition;
import java.util.List;

/** What gateways ask about changes, and what lanes tell them. */
public final class WatchCodec {
    private static final int LEAST_PLACE_BYTES = 10;
    private static final int LEAST_PART_BYTES = 21;
    private static final int LEAST_CHANGE_BYTES = 26;
    private static final List<Kind> KINDS = List.of(Kind.PUT, Kind.DELETE, Kind.EXPIRE);

    private WatchCodec() {}

    public static void write(WireWriter out, ChangePoll poll) {
        out.list(poll.positions(), WatchCodec::write);
        out.flag(poll.includeValues());
        out.number(poll.waitMillis());
    }

    public static ChangePoll poll(WireReader in) {
        return new ChangePoll(in.list(LEAST_PLACE_BYTES, WatchCodec::place), in.flag(), in.number(Integer.MAX_VALUE));
    }

    private static void write(WireWriter out, PartitionPosition place) {
        out.partition(place.partition());
        write(out, place.position());
    }

    private static PartitionPosition place(WireReader in) {
        return new PartitionPosition(in.partition(), position(in));
    }

    private static void write(WireWriter out, WatchPosition position) {
        out.ballot(position.ballot());
        out.number(position.sequence());
    }

    private static WatchPosition position(WireReader in) {
        return new WatchPosition(in.ballot(), in.number());
    }

    public static void write(WireWriter out, ChangeBatch changes) {
        out.list(changes.partitions(), WatchCodec::write);
        out.list(changes.notLeading(), WireWriter::partition);
    }

    public static ChangeBatch changes(WireReader in) {
        return new ChangeBatch(in.list(LEAST_PART_BYTES, WatchCodec::part), in.list(1, WireReader::partition));
    }

    private static void write(WireWriter out, PartitionChanges part) {
        out.partition(part.partition());
        write(out, part.from());
        write(out, part.to());
        out.flag(part.hasGap());
        out.list(part.changes(), WatchCodec::write);
    }

    private static PartitionChanges part(WireReader in) {
        return new PartitionChanges(
                in.partition(), position(in), position(in), in.flag(), in.list(LEAST_CHANGE_BYTES, WatchCodec::change));
    }

    private static void write(WireWriter out, Change change) {
        Metadata facts = change.metadata();
        out.bytes(change.key());
        out.stamp(change.stamp());
        out.octet(KINDS.indexOf(change.kind()));
        out.stamp(facts.etag());
        out.number(facts.version());
        out.time(facts.expiresAt());
        out.number(facts.writtenAt());
        out.text(facts.contentType());
        out.number(facts.size());
        out.optional(change.value(), WireWriter::bytes);
    }

    private static Change change(WireReader in) {
        return new Change(
                in.bytes(),
                in.stamp(),
                KINDS.get(in.octet(KINDS.size() - 1)),
                new Metadata(in.stamp(), in.number(), in.time(), in.number(), in.text(), in.number(Integer.MAX_VALUE)),
                in.optional(WireReader::bytes));
    }
}
