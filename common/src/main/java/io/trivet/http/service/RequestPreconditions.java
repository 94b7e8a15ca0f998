package io.trivet.http.service;

import io.trivet.core.data.Precondition;
import io.trivet.core.data.Precondition.Match;
import io.trivet.core.data.Stamp;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.EntityTags;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Optional;

/**
 * If-Match and If-None-Match, as RFC 9110 section 13 has them. A weak tag never satisfies If-Match, for that compares
 * strongly; If-None-Match compares weakly, so there it counts like the strong one.
 */
public final class RequestPreconditions {
    private static final CharSequence IF_UNMODIFIED_SINCE = HttpHeaders.createOptimized("If-Unmodified-Since");
    private static final int MAX_TAGS = 100;

    private RequestPreconditions() {}

    /** What must hold when the call takes effect; checked by the key's leader, in one step with the write. */
    public static Precondition of(ApiRequest call) {
        Precondition condition = of(call.listHeader(HttpHeaders.IF_MATCH), call.listHeader(HttpHeaders.IF_NONE_MATCH));
        // The field is to be ignored beside If-Match. Alone it is a condition, and ignoring that would lose a write.
        if (condition.ifMatch() instanceof Match.NotGiven
                && call.listHeader(IF_UNMODIFIED_SINCE).isPresent()) {
            throw new ProblemException(
                    ProblemType.UNSUPPORTED_CONDITION,
                    "If-Unmodified-Since cannot tell two writes within a second apart: send If-Match with the ETag.");
        }
        return condition;
    }

    /** Of the values of the two fields. */
    public static Precondition of(Optional<String> ifMatch, Optional<String> ifNoneMatch) {
        return new Precondition(
                ifMatch.map(header -> match("If-Match", header, false)).orElse(Match.NOT_GIVEN),
                ifNoneMatch.map(header -> match("If-None-Match", header, true)).orElse(Match.NOT_GIVEN),
                Precondition.ANY_VERSION);
    }

    /** A single ETag, as in {@code Trivet-Seen}. */
    public static Stamp parseSingleTag(String name, String header) {
        return EntityTags.parse(header)
                .filter(list -> !list.any() && list.tags().size() == 1)
                .flatMap(list -> EntityTags.toStamp(list.tags().get(0).opaque()))
                .orElseThrow(() -> new ProblemException(
                        ProblemType.MALFORMED_HEADER,
                        name + " is one ETag of this key as it was sent, quotes included."));
    }

    private static Match match(String name, String header, boolean weak) {
        EntityTags list = EntityTags.parse(header)
                .filter(tags -> tags.tags().size() <= MAX_TAGS)
                .orElseThrow(() -> new ProblemException(
                        ProblemType.MALFORMED_HEADER,
                        name + " is '*', or a list of at most " + MAX_TAGS
                                + " ETags as they were sent, quotes included."));
        if (list.any()) {
            return Match.ANY;
        }
        List<Stamp> stamps = list.tags().stream()
                .filter(tag -> weak || !tag.weak())
                .flatMap(tag -> EntityTags.toStamp(tag.opaque()).stream())
                .toList();
        return new Match.Tags(stamps);
    }
}
