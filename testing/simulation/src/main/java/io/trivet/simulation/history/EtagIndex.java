package io.trivet.simulation.history;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Precondition.Match;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Numbers the ETags in the calls of one key in ascending order. */
final class EtagIndex {
    /** The key is absent. */
    static final int NONE = -1;
    /** An ETag that no call mentions, usually from a write of unknown outcome. */
    static final int UNSEEN = -2;
    /** Matches every ETag. */
    static final int ANY = -3;

    /** Real ballots are never negative, so no precondition matches this stamp. */
    private static final RowStamp NEVER_NAMED = new RowStamp(new Ballot(-1), -1);

    private final List<RowStamp> stamps;
    private final Map<RowStamp, Integer> numbers;

    EtagIndex(Collection<RecordedCall> calls) {
        TreeSet<RowStamp> mentioned = new TreeSet<>();
        for (RecordedCall call : calls) {
            mentioned.add(etagOf(call.result()));
            if (call.condition().ifMatch() instanceof Match.Tags tags) {
                mentioned.addAll(tags.etags());
            }
        }
        mentioned.remove(RowStamp.NONE);
        stamps = List.copyOf(mentioned);
        numbers = new HashMap<>(stamps.size() * 2);
        stamps.forEach(stamp -> numbers.put(stamp, numbers.size()));
    }

    static RowStamp etagOf(CallResult result) {
        if (result instanceof CallResult.Wrote wrote) {
            return wrote.reply().etag();
        }
        return result instanceof CallResult.Read read
                ? read.seen().map(CallResult.Seen::etag).orElse(RowStamp.NONE)
                : RowStamp.NONE;
    }

    static boolean createsEtag(CallResult result) {
        return result instanceof CallResult.Wrote wrote
                && (wrote.reply().kind() == WriteReply.Kind.CREATED
                        || wrote.reply().kind() == WriteReply.Kind.REPLACED);
    }

    int size() {
        return stamps.size();
    }

    int number(RowStamp stamp) {
        return numbers.getOrDefault(stamp, NONE);
    }

    RowStamp stamp(int number) {
        return number >= 0 ? stamps.get(number) : number == NONE ? RowStamp.NONE : NEVER_NAMED;
    }
}
