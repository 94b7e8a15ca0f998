package io.trivet.simulation.history;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import java.util.Optional;

/** The result of a call, as its client saw it. */
public sealed interface CallResult {
    CallResult ABSENT = new Read(Optional.empty());
    CallResult UNKNOWN = new Unknown();
    CallResult FAILED = new Failed();

    static CallResult seen(Bytes value, RowStamp etag, long version) {
        return new Read(Optional.of(new Seen(value, etag, version)));
    }

    static CallResult wrote(WriteReply.Kind kind, RowStamp etag, long version, long number) {
        return new Wrote(new WriteReply(kind, etag, version, number, 0));
    }

    static CallResult found(Optional<Row> row) {
        return new Read(row.map(found -> new Seen(
                ((KeyState.Content.Value) found.state().content()).bytes(),
                found.state().etag(),
                found.state().version())));
    }

    record Seen(Bytes value, RowStamp etag, long version) {
        @Override
        public String toString() {
            return value + " v" + version + " " + etag;
        }
    }

    /** A successful read, which is empty if the key was absent. */
    record Read(Optional<Seen> seen) implements CallResult {
        @Override
        public String toString() {
            return seen.map(Seen::toString).orElse("nothing");
        }
    }

    /** A write that was applied or definitely declined. */
    record Wrote(WriteReply reply) implements CallResult {
        @Override
        public String toString() {
            return reply.kind() + " v" + reply.version() + " " + reply.etag()
                    + (reply.counter() == 0 ? "" : " number " + reply.counter());
        }
    }

    /** The call takes effect at most once, at any time after its invocation. */
    record Unknown() implements CallResult {
        @Override
        public String toString() {
            return "unknown";
        }
    }

    /** The call did not take effect and never will. */
    record Failed() implements CallResult {
        @Override
        public String toString() {
            return "failed";
        }
    }
}
