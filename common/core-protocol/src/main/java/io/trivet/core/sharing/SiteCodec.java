package io.trivet.core.sharing;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The bytes of this package's types. Decoding throws an {@link IllegalArgumentException} if they are malformed. */
public final class SiteCodec {
    /** The first byte of everything that a site stores, or sends to another site. */
    public static final int FORMAT = 1;

    private SiteCodec() {}

    public static <T> Bytes encode(T value, BiConsumer<ByteWriter, T> write) {
        ByteWriter out = new ByteWriter();
        out.writeByte(FORMAT);
        write.accept(out, value);
        return Bytes.of(out.toByteArray());
    }

    public static <T> T decode(Bytes bytes, Function<ByteReader, T> read) {
        ByteReader in = new ByteReader(bytes.array());
        ByteReader.require(in.readByte() == FORMAT, "unknown format of linked sites");
        T value = read.apply(in);
        in.requireEnd();
        return value;
    }

    // ---------------------------------------------------------------- plans

    public static void writePlan(ByteWriter out, SitePlan plan) {
        out.writeVarint(plan.version());
        writeBySite(out, plan.sites(), ByteWriter::writeString);
        out.writeList(plan.prefixes(), (to, prefix) -> {
            to.writeBytes(prefix.start());
            to.writeOptional(prefix.home(), SiteCodec::writeSite);
            to.writeVarint(prefix.sharedIn());
            to.writeVarint(prefix.homeSince());
        });
    }

    public static SitePlan readPlan(ByteReader in) {
        return new SitePlan(
                readPlanVersion(in),
                readBySite(in, ByteReader::readString),
                in.readList(
                        1,
                        from -> new SitePlan.Prefix(
                                from.readBytes(),
                                from.readOptional(SiteCodec::readSite),
                                readPlanVersion(from),
                                readPlanVersion(from))));
    }

    private static int readPlanVersion(ByteReader in) {
        return in.readVarint(SitePlan.MAX_VERSION);
    }

    static Bytes encode(PartitionSharing sharing) {
        return encode(sharing, SiteCodec::writeSharing);
    }

    private static void writeSharing(ByteWriter out, PartitionSharing sharing) {
        writePlan(out, sharing.plan());
        out.writeFixed(sharing.planHash());
        writeSite(out, sharing.self());
        out.writeBallot(sharing.installedUnder());
        out.writeVarint(sharing.homeUpTo());
        out.writeVarint(sharing.purgedHomeNumber());
        writeBySite(out, sharing.receipts(), (to, receipt) -> {
            to.writeBallot(receipt.ballot());
            to.writeVarint(receipt.round());
        });
    }

    static PartitionSharing decodeSharing(Bytes bytes) {
        return decode(
                bytes,
                in -> new PartitionSharing(
                        readPlan(in),
                        in.readFixedLong(),
                        readSite(in),
                        in.readBallot(),
                        readPlanVersion(in),
                        in.readVarint(),
                        readBySite(in, from -> new PartitionSharing.Receipt(from.readBallot(), from.readVarint()))));
    }

    // ---------------------------------------------------------------- rows

    static Bytes encode(StoredVersions stored) {
        return encode(stored, SiteCodec::writeStored);
    }

    private static void writeStored(ByteWriter out, StoredVersions stored) {
        out.writeVarint(stored.validFrom());
        writeRow(out, stored.hidden());
        out.writeOptional(stored.shown(), (to, origin) -> {
            writeSite(to, origin.site());
            to.writeVarint(origin.count());
            to.writeVarint(origin.writtenAt());
        });
    }

    static StoredVersions decodeStored(Bytes bytes) {
        return decode(
                bytes,
                in -> new StoredVersions(
                        readPlanVersion(in),
                        readRow(in),
                        in.readOptional(from ->
                                new StoredVersions.Origin(readSite(from), from.readVarint(), from.readVarint()))));
    }

    static Bytes encode(PulledRow pulled) {
        return encode(pulled, SiteCodec::writePulled);
    }

    private static void writePulled(ByteWriter out, PulledRow pulled) {
        out.writeFixed(pulled.planHash());
        writeSite(out, pulled.source());
        out.writeVarint(pulled.round());
        writeRow(out, pulled.row());
    }

    /** Returns empty for malformed bytes. An exception would end the leadership of the key's partition. */
    static Optional<PulledRow> decodePulled(Bytes bytes) {
        try {
            return Optional.of(
                    decode(bytes, in -> new PulledRow(in.readFixedLong(), readSite(in), in.readVarint(), readRow(in))));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    public static void writeRow(ByteWriter out, SharedRow row) {
        writeBySite(out, row.clock().counts(), ByteWriter::writeVarint);
        writeBySite(out, row.after().counts(), ByteWriter::writeVarint);
        out.writeList(row.versions(), (to, version) -> {
            writeSite(to, version.site());
            to.writeVarint(version.count());
            to.writeVarint(version.writtenAt());
            to.writeExpiry(version.expiresAt());
            to.writeBytes(version.value().bytes());
            to.writeString(version.value().mediaType());
        });
    }

    public static SharedRow readRow(ByteReader in) {
        VectorClock clock = new VectorClock(readBySite(in, ByteReader::readVarint));
        VectorClock after = new VectorClock(readBySite(in, ByteReader::readVarint));
        List<Version> versions = in.readList(
                1,
                from -> new Version(
                        readSite(from),
                        from.readVarint(),
                        from.readVarint(),
                        from.readExpiry(),
                        new KeyState.Content.Value(from.readBytes(), from.readString())));
        ByteReader.require(versions.stream().allMatch(clock::covers), "a version that its own clock lacks");
        return new SharedRow(clock, after, versions);
    }

    // ---------------------------------------------------------------- sites

    public static void writeSite(ByteWriter out, SiteId site) {
        out.writeString(site.name());
        out.writeVarint(site.joinedIn());
    }

    public static SiteId readSite(ByteReader in) {
        return new SiteId(in.readString(), readPlanVersion(in));
    }

    private static <T> void writeBySite(ByteWriter out, SortedMap<SiteId, T> values, BiConsumer<ByteWriter, T> write) {
        out.writeMap(values, SiteCodec::writeSite, write);
    }

    private static <T> SortedMap<SiteId, T> readBySite(ByteReader in, Function<ByteReader, T> read) {
        return in.readMap(SiteCodec::readSite, read);
    }
}
