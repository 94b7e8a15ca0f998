package io.trivet.http.server;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.RowStamp;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The ETags in an If-Match or If-None-Match header (RFC 9110, section 13.1). An ETag is opaque to clients. Internally
 * it encodes the {@link RowStamp} of the write.
 *
 * @param any whether the header is {@code *}
 */
public record EntityTags(boolean any, List<Tag> tags) {
    public static final EntityTags NONE = new EntityTags(false, List.of());

    private static final int STAMP_BYTES = 16;

    private static final EntityTags ANY = new EntityTags(true, List.of());

    /**
     * @param opaque the text between the quotes
     */
    public record Tag(boolean weak, String opaque) {}

    /** Returns empty if the header is malformed. */
    public static Optional<EntityTags> parse(String header) {
        String text = header.strip();
        return text.equals("*") ? Optional.of(ANY) : new Parser(text).list().map(tags -> new EntityTags(false, tags));
    }

    /** Compares as If-None-Match does, so a weak tag counts too. */
    public boolean matches(String opaque) {
        return any || tags.stream().anyMatch(tag -> tag.opaque.equals(opaque));
    }

    /** Splitting at commas would not work, because tags may contain commas. */
    private static final class Parser {
        private final String text;
        private int at;

        Parser(String text) {
            this.text = text;
        }

        Optional<List<Tag>> list() {
            List<Tag> tags = new ArrayList<>();
            boolean needsComma = false;
            while (at < text.length()) {
                char c = text.charAt(at);
                if (c == ',') {
                    needsComma = false;
                    at++;
                } else if (c == ' ' || c == '\t') {
                    at++;
                } else if (needsComma || !tag(tags)) {
                    return Optional.empty();
                } else {
                    needsComma = true;
                }
            }
            return tags.isEmpty() ? Optional.empty() : Optional.of(List.copyOf(tags));
        }

        private boolean tag(List<Tag> tags) {
            boolean weak = text.startsWith("W/", at);
            int open = weak ? at + 2 : at;
            if (open >= text.length() || text.charAt(open) != '"') {
                return false;
            }
            int close = text.indexOf('"', open + 1);
            if (close < 0) {
                return false;
            }
            String opaque = text.substring(open + 1, close);
            at = close + 1;
            return opaque.chars().allMatch(c -> c > ' ' && c != 0x7F) && tags.add(new Tag(weak, opaque));
        }
    }

    /** Returns the ETag for a stamp, including the quotes. */
    public static String format(RowStamp stamp) {
        byte[] bits = ByteBuffer.allocate(STAMP_BYTES)
                .putLong(stamp.ballot().bits())
                .putLong(stamp.step())
                .array();
        return '"' + Base64.getUrlEncoder().withoutPadding().encodeToString(bits) + '"';
    }

    /** Decodes the text between the quotes. Returns empty for a tag that Trivet cannot have issued. */
    public static Optional<RowStamp> toStamp(String opaque) {
        try {
            ByteBuffer bits = ByteBuffer.wrap(Base64.getUrlDecoder().decode(opaque));
            if (bits.remaining() != STAMP_BYTES) {
                return Optional.empty();
            }
            RowStamp stamp = new RowStamp(new Ballot(bits.getLong()), bits.getLong());
            // Several base64 strings decode to the same bits, but only the exact tag may match.
            boolean same = format(stamp).equals('"' + opaque + '"');
            return same && !stamp.equals(RowStamp.NONE) ? Optional.of(stamp) : Optional.empty();
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }
}
