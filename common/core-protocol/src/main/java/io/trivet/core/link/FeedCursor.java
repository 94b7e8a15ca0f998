package io.trivet.core.link;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import java.util.Optional;

/**
 * The progress of another site in the changes of one partition.
 *
 * @param since the site has all rows with a lower ballot
 * @param log names the {@link ChangeLog} that {@code sequence} belongs to
 * @param scanFrom present while the site still lacks the keys from here on that have changed before the log's position
 */
public record FeedCursor(Ballot since, Ballot log, long sequence, Optional<Bytes> scanFrom) {
    public static final FeedCursor START = new FeedCursor(Ballot.NONE, Ballot.NONE, 0, Optional.empty());

    FeedCursor withSequence(long other) {
        return new FeedCursor(since, log, other, scanFrom);
    }

    FeedCursor withScanFrom(Optional<Bytes> other) {
        return new FeedCursor(since, log, sequence, other);
    }

    void write(ByteWriter out) {
        out.writeBallot(since);
        out.writeBallot(log);
        out.writeVarint(sequence);
        out.writeOptional(scanFrom, ByteWriter::writeBytes);
    }

    static FeedCursor read(ByteReader in) {
        return new FeedCursor(
                in.readBallot(), in.readBallot(), in.readVarint(), in.readOptional(ByteReader::readBytes));
    }
}
