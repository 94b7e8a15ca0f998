package io.trivet.core.data;

import java.util.List;
import java.util.Optional;

/** The conditions of a write: If-Match and If-None-Match (RFC 9110), and the {@code version} of the /kv API. */
public record Precondition(Match ifMatch, Match ifNoneMatch, long version) {
    public static final long ANY_VERSION = 0;

    public static final Precondition NONE = new Precondition(Match.NOT_GIVEN, Match.NOT_GIVEN, ANY_VERSION);

    /** The value of an If-Match or If-None-Match header. */
    public sealed interface Match {
        Match NOT_GIVEN = new NotGiven();
        Match ANY = new Any();

        record NotGiven() implements Match {}

        record Any() implements Match {}

        record Tags(List<RowStamp> etags) implements Match {}
    }

    public static Precondition ifMatch(RowStamp etag) {
        return new Precondition(new Match.Tags(List.of(etag)), Match.NOT_GIVEN, ANY_VERSION);
    }

    public static Precondition ifPresent() {
        return new Precondition(Match.ANY, Match.NOT_GIVEN, ANY_VERSION);
    }

    public static Precondition ifAbsent() {
        return new Precondition(Match.NOT_GIVEN, Match.ANY, ANY_VERSION);
    }

    /** Requires that the key's current version is {@code version - 1}. */
    public static Precondition ifNextVersion(long version) {
        return new Precondition(Match.NOT_GIVEN, Match.NOT_GIVEN, version);
    }

    /** Returns the reason to decline the write, or empty if all conditions hold. */
    public Optional<WriteReply.Kind> check(KeyState state) {
        boolean present = state.isPresent();
        if (!(ifMatch instanceof Match.NotGiven) && !(present && matches(ifMatch, state.etag()))) {
            return Optional.of(WriteReply.Kind.PRECONDITION_FAILED);
        }
        if (!(ifNoneMatch instanceof Match.NotGiven) && present && matches(ifNoneMatch, state.etag())) {
            return Optional.of(WriteReply.Kind.PRECONDITION_FAILED);
        }
        if (version != ANY_VERSION && version != state.version() + 1) {
            return Optional.of(WriteReply.Kind.VERSION_CONFLICT);
        }
        return Optional.empty();
    }

    private static boolean matches(Match match, RowStamp etag) {
        return match instanceof Match.Any
                || match instanceof Match.Tags tags && tags.etags().contains(etag);
    }
}
