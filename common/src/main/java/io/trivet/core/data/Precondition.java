package io.trivet.core.data;

import java.util.List;
import java.util.Optional;

/** What must hold for a write to be made, as RFC 9110 has it, and the envelope's {@code version}. */
public record Precondition(Match ifMatch, Match ifNoneMatch, long version) {
    /** No version is asked for. */
    public static final long ANY_VERSION = 0;

    public static final Precondition NONE = new Precondition(Match.NOT_GIVEN, Match.NOT_GIVEN, ANY_VERSION);

    /** The content of an If-Match or If-None-Match header. */
    public sealed interface Match {
        Match NOT_GIVEN = new NotGiven();
        Match ANY = new Any();

        record NotGiven() implements Match {}

        record Any() implements Match {}

        record Tags(List<Stamp> etags) implements Match {}
    }

    public static Precondition ifMatch(Stamp etag) {
        return new Precondition(new Match.Tags(List.of(etag)), Match.NOT_GIVEN, ANY_VERSION);
    }

    public static Precondition ifPresent() {
        return new Precondition(Match.ANY, Match.NOT_GIVEN, ANY_VERSION);
    }

    public static Precondition ifAbsent() {
        return new Precondition(Match.NOT_GIVEN, Match.ANY, ANY_VERSION);
    }

    /** The write is to make this version of the key. */
    public static Precondition ifNextVersion(long version) {
        return new Precondition(Match.NOT_GIVEN, Match.NOT_GIVEN, version);
    }

    /** Why a write on this state must be declined, if it must. */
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

    private static boolean matches(Match match, Stamp etag) {
        return match instanceof Match.Any
                || match instanceof Match.Tags tags && tags.etags().contains(etag);
    }
}
