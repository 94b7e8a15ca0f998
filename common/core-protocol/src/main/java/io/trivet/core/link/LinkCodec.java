package io.trivet.core.link;

import static io.trivet.core.format.Formats.BALLOT;
import static io.trivet.core.format.Formats.BOOLEAN;
import static io.trivet.core.format.Formats.BYTES;
import static io.trivet.core.format.Formats.FIXED_LONG;
import static io.trivet.core.format.Formats.LONG;
import static io.trivet.core.format.Formats.TEXT;
import static io.trivet.core.format.Formats.fields;
import static io.trivet.core.format.Formats.map;
import static io.trivet.core.format.Formats.oneOf;
import static io.trivet.core.sharing.SiteCodec.PLAN_VERSION;
import static io.trivet.core.sharing.SiteCodec.SITE;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.format.Format;
import io.trivet.core.format.Formats;
import io.trivet.core.sharing.SiteCodec;
import io.trivet.core.topology.ClusterMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The bytes of a link's messages and of its stored state. */
public final class LinkCodec {
    private static final int INSTALL = 0;
    private static final int READ = 1;
    private static final int ACKNOWLEDGE = 2;

    /** A page has at most 509 rows. This leaves room for 97 versions and clock entries in each. */
    private static final int PAGE_ELEMENTS = 50_000;

    private static final Format<PullCursor.Sent> SENT = fields(PullCursor.Sent.class, BYTES, BALLOT);
    private static final Format<PullCursor> CURSOR =
            fields(PullCursor.class, BALLOT, BALLOT, LONG, BYTES.optional(), SENT.optional());

    // Within a site
    public static final Format<LinkRequest> REQUEST = Formats.of(LinkCodec::writeRequest, LinkCodec::readRequest);
    public static final Format<PullPage> PAGE = fields(PullPage.class, map(BYTES, SiteCodec.ROW), CURSOR, BOOLEAN);

    // Between sites
    public static final Format<PullResponder.Request> PULL =
            fields(PullResponder.Request.class, PLAN_VERSION, FIXED_LONG, SITE, TEXT, SITE, CURSOR.list());
    public static final Format<PullResponder.Response> PULLED =
            Formats.of(LinkCodec::writePulled, LinkCodec::readPulled);

    // Stored
    private static final Format<LinkProgress.Position> POSITION = fields(LinkProgress.Position.class, CURSOR, LONG);
    public static final Format<LinkProgress> PROGRESS = fields(LinkProgress.class, PLAN_VERSION, LONG, POSITION.list());
    private static final Format<SiteReport.Link> LINK =
            fields(SiteReport.Link.class, SITE, oneOf(List.of(SiteReport.State.values())), LONG, TEXT.optional());
    static final Format<SiteReport> REPORT = fields(SiteReport.class, LONG, PLAN_VERSION, TEXT.optional(), LINK.list());

    private LinkCodec() {}

    /** The partition comes before the code, so these requests have no table. */
    private static void writeRequest(ByteWriter out, LinkRequest request) {
        out.writePartition(request.partition());
        if (request instanceof LinkRequest.Install install) {
            out.writeByte(INSTALL);
            SiteCodec.PLAN.write(out, install.plan());
            SITE.write(out, install.self());
        } else if (request instanceof LinkRequest.Read read) {
            out.writeByte(READ);
            out.writeFixed(read.planHash());
            CURSOR.write(out, read.cursor());
        } else if (request instanceof LinkRequest.Acknowledge ack) {
            out.writeByte(ACKNOWLEDGE);
            out.writeFixed(ack.planHash());
            SITE.write(out, ack.site());
            SiteCodec.RECEIPT.write(out, ack.receipt());
        }
    }

    private static LinkRequest readRequest(ByteReader in) {
        int partition = in.readPartition();
        return switch (in.readByte()) {
            case INSTALL -> new LinkRequest.Install(partition, SiteCodec.PLAN.read(in), SITE.read(in));
            case READ -> new LinkRequest.Read(partition, in.readFixedLong(), CURSOR.read(in));
            case ACKNOWLEDGE ->
                new LinkRequest.Acknowledge(partition, in.readFixedLong(), SITE.read(in), SiteCodec.RECEIPT.read(in));
            default -> throw ByteReader.malformed("unknown request of a link");
        };
    }

    private static void writePulled(ByteWriter out, PullResponder.Response response) {
        out.writeVarint(response.round());
        out.writeList(response.received(), ByteWriter::writeBallot);
        out.writeVarint(response.partitions());
        out.writeMap(response.pages(), ByteWriter::writePartition, PAGE::write);
        out.writeOptional(response.failure(), ByteWriter::writeString);
    }

    /** Drops the last pages if their rows would need too much memory. The next pull asks for them again. */
    private static PullResponder.Response readPulled(ByteReader in) {
        long round = in.readVarint();
        List<Ballot> received = in.allowElements(ClusterMap.MAX_PARTITIONS).readList(1, ByteReader::readBallot);
        int partitions = in.readVarint(ClusterMap.MAX_PARTITIONS);
        SortedMap<Integer, PullPage> pages = new TreeMap<>();
        in.allowElements(2 * PAGE_ELEMENTS);
        for (int left = in.readVarint(partitions); left > 0; left--) {
            if (in.elementsLeft() < PAGE_ELEMENTS) {
                in.skipRest();
                return new PullResponder.Response(round, received, partitions, pages, Optional.empty());
            }
            pages.put(in.readPartition(), PAGE.read(in));
        }
        return new PullResponder.Response(round, received, partitions, pages, in.readOptional(ByteReader::readString));
    }
}
