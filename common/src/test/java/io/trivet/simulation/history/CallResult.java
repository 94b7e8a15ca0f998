package io.trivet.simulation.history;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.data.WriteReply;
import java.util.Optional;

/** How a call ended for its client. */
public sealed interface CallResult {
    CallResult ABSENT = new Read(Optional.empty());
    CallResult UNKNOWN = new Unknown();
    CallResult FAILED = new Failed();

    static CallResult seen(Bytes value, Stamp etag, long version) {
        return new Read(Optional.of(new Seen(value, etag, version)));
    }

    static CallResult wrote(WriteReply.Kind kind, Stamp etag, long version, long number) {
        return new Wrote(new WriteReply(kind, etag, version, number));
    }

    /** What a read found, from the row that it was given. */
    static CallResult found(Optional<Row> row) {
        return new Read(row.map(found -> new Seen(
                ((KeyState.Content.Value) found.state().content()).bytes(),
                found.state().etag(),
                found.state().version())));
    }

    /** What a read found. */
    record Seen(Bytes value, Stamp etag, long version) {
        @Override
        public String toString() {
            return value + " v" + version + " " + etag;
        }
    }

    /** A read was answered. */
    record Read(Optional<Seen> seen) implements CallResult {
        @Override
        public String toString() {
            return seen.map(Seen::toString).orElse("nothing");
        }
    }

    /** A write was answered: it was made, or declined for good. */
    record Wrote(WriteReply reply) implements CallResult {
        @Override
        public String toString() {
            return reply.kind() + " v" + reply.version() + " " + reply.etag()
                    + (reply.counter() == 0 ? "" : " number " + reply.counter());
        }
    }

    /** It may have taken effect once, at any time from its invocation on, or never. */
    record Unknown() implements CallResult {
        @Override
        public String toString() {
            return "unknown";
        }
    }

    /** It did not happen and never will. */
    record Failed() implements CallResult {
        @Override
        public String toString() {
            return "failed";
        }
    }
}
