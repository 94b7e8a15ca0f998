package io.trivet.http.service;

import io.trivet.core.data.Precondition;
import io.trivet.core.data.Precondition.Match;
import io.trivet.core.data.RowStamp;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.EntityTags;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Optional;

/**
 * Converts If-Match and If-None-Match into a {@link Precondition}, which the leader checks atomically with the write. A
 * weak tag never satisfies If-Match, but counts like a strong tag in If-None-Match (RFC 9110, section 13).
 */
public final class PreconditionParser {
    private static final int MAX_TAGS = 100;

    private PreconditionParser() {}

    public static Precondition of(ApiRequest request) {
        return of(request.listHeader(HttpHeaders.IF_MATCH), request.listHeader(HttpHeaders.IF_NONE_MATCH));
    }

    public static Precondition of(Optional<String> ifMatch, Optional<String> ifNoneMatch) {
        return new Precondition(
                ifMatch.map(header -> match("If-Match", header, false)).orElse(Match.NOT_GIVEN),
                ifNoneMatch.map(header -> match("If-None-Match", header, true)).orElse(Match.NOT_GIVEN),
                Precondition.ANY_VERSION);
    }

    static RowStamp parseSingleTag(String name, String header) {
        return EntityTags.parse(header)
                .filter(list -> !list.any() && list.tags().size() == 1)
                .flatMap(list -> EntityTags.toStamp(list.tags().get(0).opaque()))
                .orElseThrow(() -> new ProblemException(
                        ProblemType.MALFORMED_HEADER, name + " must be one ETag of this key, including its quotes."));
    }

    public static EntityTags parseTags(String name, String header) {
        return EntityTags.parse(header)
                .filter(tags -> tags.tags().size() <= MAX_TAGS)
                .orElseThrow(() -> new ProblemException(
                        ProblemType.MALFORMED_HEADER,
                        name + " must be '*' or a list of at most " + MAX_TAGS + " ETags in double quotes."));
    }

    private static Match match(String name, String header, boolean weak) {
        EntityTags list = parseTags(name, header);
        if (list.any()) {
            return Match.ANY;
        }
        // After a 412, the client would read the same weak tag again, and retry forever.
        if (!weak && list.tags().stream().allMatch(EntityTags.Tag::weak)) {
            throw new ProblemException(
                    ProblemType.UNSUPPORTED_CONDITION,
                    name + " has only weak ETags, which never match. Nothing was changed. A proxy adds the 'W/' when"
                            + " it compresses a response. Turn off its compression, or remove the 'W/'.");
        }
        List<RowStamp> stamps = list.tags().stream()
                .filter(tag -> weak || !tag.weak())
                .flatMap(tag -> EntityTags.toStamp(tag.opaque()).stream())
                .toList();
        return new Match.Tags(stamps);
    }
}
