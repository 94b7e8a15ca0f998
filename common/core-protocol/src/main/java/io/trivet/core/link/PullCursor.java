package io.trivet.core.link;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The progress of another site in the changes of one partition.
 *
 * @param since the site has all rows with a lower ballot
 * @param log names the {@link SharedKeyLog} that {@code sequence} belongs to
 * @param scanFrom present while the site still lacks the keys from here on that have changed before the log's position
 * @param sent the work of an earlier scan that a failover has interrupted
 */
public record PullCursor(Ballot since, Ballot log, long sequence, Optional<Bytes> scanFrom, Optional<Sent> sent) {
    public static final PullCursor START =
            new PullCursor(Ballot.NONE, Ballot.NONE, 0, Optional.empty(), Optional.empty());

    /** For the keys before {@code end}, the site has all rows below this ballot. */
    public record Sent(Bytes end, Ballot since) {}

    /** Returns a cursor at this position of a log. Its scan finds all earlier changes. */
    PullCursor startScan(Ballot otherLog, long otherSequence) {
        Optional<Sent> furthest = Stream.concat(scanFrom.map(end -> new Sent(end, log)).stream(), sent.stream())
                .max(Comparator.comparing(Sent::end));
        return new PullCursor(since, otherLog, otherSequence, Optional.of(Bytes.EMPTY), furthest);
    }

    /** The site has the key's row if its ballot is below the returned one. */
    Ballot sinceFor(Bytes key) {
        return sent.filter(part -> key.compareTo(part.end) < 0 && part.since.isAbove(since))
                .map(Sent::since)
                .orElse(since);
    }

    PullCursor completeBelow(Ballot ballot) {
        return new PullCursor(ballot, log, sequence, Optional.empty(), Optional.empty());
    }

    PullCursor withSequence(long other) {
        return new PullCursor(since, log, other, scanFrom, sent);
    }

    PullCursor withScanFrom(Optional<Bytes> other) {
        return new PullCursor(since, log, sequence, other, sent);
    }
}
