package io.trivet.http.service;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Stamp;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Optional;

/** ETags: opaque to clients, the bits of a stamp to us. */
public final class Etags {
    private static final int STAMP_BYTES = 16;

    private Etags() {}

    /** As it stands in a header field, quotes included. */
    public static String format(Stamp stamp) {
        byte[] bits = ByteBuffer.allocate(STAMP_BYTES)
                .putLong(stamp.ballot().bits())
                .putLong(stamp.step())
                .array();
        return '"' + Base64.getUrlEncoder().withoutPadding().encodeToString(bits) + '"';
    }

    /** Of what is between the quotes; empty when it is none of ours, which matches nothing. */
    public static Optional<Stamp> toStamp(String opaque) {
        try {
            ByteBuffer bits = ByteBuffer.wrap(Base64.getUrlDecoder().decode(opaque));
            if (bits.remaining() != STAMP_BYTES) {
                return Optional.empty();
            }
            Stamp stamp = new Stamp(new Ballot(bits.getLong()), bits.getLong());
            // Some texts decode to the same bits; an opaque tag is equal to itself only.
            boolean same = format(stamp).equals('"' + opaque + '"');
            return same && !stamp.equals(Stamp.NONE) ? Optional.of(stamp) : Optional.empty();
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }
}
