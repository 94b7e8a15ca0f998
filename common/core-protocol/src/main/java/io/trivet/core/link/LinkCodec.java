package io.trivet.core.link;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.sharing.PartitionSharing;
import io.trivet.core.sharing.SiteCodec;
import io.trivet.core.sharing.SitePlan;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The bytes of a link's messages. Reading throws an {@link IllegalArgumentException} if they are malformed. */
public final class LinkCodec {
    private static final int INSTALL = 0;
    private static final int READ = 1;
    private static final int ACKNOWLEDGE = 2;

    private static final int MAX_PARTITIONS = 65_536;

    /** A page has at most 509 rows. This leaves room for 97 versions and clock entries in each. */
    private static final int PAGE_ELEMENTS = 50_000;

    private LinkCodec() {}

    // ---------------------------------------------------------------- within a site

    public static void writeLinkRequest(ByteWriter out, LinkRequest request) {
        out.writePartition(request.partition());
        if (request instanceof LinkRequest.Install install) {
            out.writeByte(INSTALL);
            SiteCodec.writePlan(out, install.plan());
            SiteCodec.writeSite(out, install.self());
        } else if (request instanceof LinkRequest.Read read) {
            out.writeByte(READ);
            out.writeFixed(read.planHash());
            read.cursor().write(out);
        } else if (request instanceof LinkRequest.Acknowledge ack) {
            out.writeByte(ACKNOWLEDGE);
            out.writeFixed(ack.planHash());
            SiteCodec.writeSite(out, ack.site());
            out.writeBallot(ack.receipt().ballot());
            out.writeVarint(ack.receipt().round());
        }
    }

    public static LinkRequest readLinkRequest(ByteReader in) {
        int partition = in.readPartition();
        return switch (in.readByte()) {
            case INSTALL -> new LinkRequest.Install(partition, SiteCodec.readPlan(in), SiteCodec.readSite(in));
            case READ -> new LinkRequest.Read(partition, in.readFixedLong(), PullCursor.read(in));
            case ACKNOWLEDGE ->
                new LinkRequest.Acknowledge(
                        partition,
                        in.readFixedLong(),
                        SiteCodec.readSite(in),
                        new PartitionSharing.Receipt(in.readBallot(), in.readVarint()));
            default -> throw ByteReader.malformed("unknown request of a link");
        };
    }

    public static void writePage(ByteWriter out, PullPage page) {
        out.writeMap(page.rows(), ByteWriter::writeBytes, SiteCodec::writeRow);
        page.cursor().write(out);
        out.writeBoolean(page.complete());
    }

    public static PullPage readPage(ByteReader in) {
        return new PullPage(
                in.readMap(ByteReader::readBytes, SiteCodec::readRow), PullCursor.read(in), in.readBoolean());
    }

    // ---------------------------------------------------------------- between sites

    public static void writePull(ByteWriter out, PullResponder.Request request) {
        out.writeVarint(request.planVersion());
        out.writeFixed(request.planHash());
        SiteCodec.writeSite(out, request.source());
        out.writeString(request.cluster());
        SiteCodec.writeSite(out, request.target());
        out.writeList(request.cursors(), (to, cursor) -> cursor.write(to));
    }

    public static PullResponder.Request readPull(ByteReader in) {
        return new PullResponder.Request(
                in.readVarint(SitePlan.MAX_VERSION),
                in.readFixedLong(),
                SiteCodec.readSite(in),
                in.readString(),
                SiteCodec.readSite(in),
                in.readList(1, PullCursor::read));
    }

    public static void writePulled(ByteWriter out, PullResponder.Response response) {
        out.writeVarint(response.round());
        out.writeList(response.received(), ByteWriter::writeBallot);
        out.writeVarint(response.partitions());
        out.writeMap(response.pages(), ByteWriter::writePartition, LinkCodec::writePage);
        out.writeOptional(response.failure(), ByteWriter::writeString);
    }

    /** Drops the last pages if their rows would need too much memory. The next pull asks for them again. */
    public static PullResponder.Response readPulled(ByteReader in) {
        long round = in.readVarint();
        List<Ballot> received = in.allowElements(MAX_PARTITIONS).readList(1, ByteReader::readBallot);
        int partitions = in.readVarint(MAX_PARTITIONS);
        SortedMap<Integer, PullPage> pages = new TreeMap<>();
        in.allowElements(2 * PAGE_ELEMENTS);
        for (int left = in.readVarint(partitions); left > 0; left--) {
            if (in.elementsLeft() < PAGE_ELEMENTS) {
                in.skipRest();
                return new PullResponder.Response(round, received, partitions, pages, Optional.empty());
            }
            pages.put(in.readPartition(), readPage(in));
        }
        return new PullResponder.Response(round, received, partitions, pages, in.readOptional(ByteReader::readString));
    }
}
