package io.trivet.core.sharing;

import static io.trivet.core.format.Formats.BALLOT;
import static io.trivet.core.format.Formats.BYTES;
import static io.trivet.core.format.Formats.EXPIRY;
import static io.trivet.core.format.Formats.FIXED_LONG;
import static io.trivet.core.format.Formats.LONG;
import static io.trivet.core.format.Formats.TEXT;
import static io.trivet.core.format.Formats.fields;
import static io.trivet.core.format.Formats.map;
import static io.trivet.core.format.Formats.upTo;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.format.Format;
import java.util.Optional;

/** The bytes of this package's types. Decoding throws an {@link IllegalArgumentException} if they are malformed. */
public final class SiteCodec {
    /** The first byte of everything that a site stores, or sends to another site. */
    public static final int FORMAT = 1;

    public static final Format<Integer> PLAN_VERSION = upTo(SitePlan.MAX_VERSION);
    public static final Format<SiteId> SITE = fields(SiteId.class, TEXT, PLAN_VERSION);

    private static final Format<SitePlan.Prefix> PREFIX =
            fields(SitePlan.Prefix.class, BYTES, SITE.optional(), PLAN_VERSION, PLAN_VERSION);
    public static final Format<SitePlan> PLAN = fields(SitePlan.class, PLAN_VERSION, map(SITE, TEXT), PREFIX.list());

    private static final Format<ProposedPlan> PROPOSAL =
            fields(ProposedPlan.class, TEXT, TEXT, map(TEXT, TEXT.list()), map(TEXT, TEXT.optional()));
    static final Format<SiteOffer> OFFER = fields(SiteOffer.class, PLAN, PROPOSAL);

    public static final Format<PartitionSharing.Receipt> RECEIPT = fields(PartitionSharing.Receipt.class, BALLOT, LONG);
    private static final Format<PartitionSharing> SHARING =
            fields(PartitionSharing.class, PLAN, FIXED_LONG, SITE, BALLOT, PLAN_VERSION, LONG, map(SITE, RECEIPT));

    private static final Format<VectorClock> CLOCK = fields(VectorClock.class, map(SITE, LONG));
    private static final Format<Version> VERSION =
            fields(Version.class, SITE, LONG, LONG, EXPIRY, fields(KeyState.Content.Value.class, BYTES, TEXT));
    public static final Format<SharedRow> ROW = fields(SharedRow.class, CLOCK, CLOCK, VERSION.list())
            .requiring(
                    row -> row.versions().stream().allMatch(row.clock()::covers), "a version that its own clock lacks");

    private static final Format<StoredVersions.Origin> ORIGIN = fields(StoredVersions.Origin.class, SITE, LONG, LONG);
    private static final Format<StoredVersions> STORED =
            fields(StoredVersions.class, PLAN_VERSION, ROW, ORIGIN.optional());
    private static final Format<PulledRow> PULLED = fields(PulledRow.class, FIXED_LONG, SITE, LONG, ROW);

    private SiteCodec() {}

    public static <T> Bytes encode(T value, Format<T> format) {
        ByteWriter out = new ByteWriter();
        out.writeByte(FORMAT);
        format.write(out, value);
        return Bytes.of(out.toByteArray());
    }

    public static <T> T decode(Bytes bytes, Format<T> format) {
        ByteReader in = new ByteReader(bytes.array());
        ByteReader.require(in.readByte() == FORMAT, "unknown format of linked sites");
        T value = format.read(in);
        in.requireEnd();
        return value;
    }

    static Bytes encode(PartitionSharing sharing) {
        return encode(sharing, SHARING);
    }

    static PartitionSharing decodeSharing(Bytes bytes) {
        return decode(bytes, SHARING);
    }

    static Bytes encode(StoredVersions stored) {
        return encode(stored, STORED);
    }

    static StoredVersions decodeStored(Bytes bytes) {
        return decode(bytes, STORED);
    }

    static Bytes encode(PulledRow pulled) {
        return encode(pulled, PULLED);
    }

    /** Returns empty for malformed bytes. An exception would end the leadership of the key's partition. */
    static Optional<PulledRow> decodePulled(Bytes bytes) {
        try {
            return Optional.of(decode(bytes, PULLED));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
