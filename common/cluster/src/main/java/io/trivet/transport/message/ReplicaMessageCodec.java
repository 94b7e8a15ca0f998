package io.trivet.transport.message;

import static io.trivet.core.format.Formats.BALLOT;
import static io.trivet.core.format.Formats.BOOLEAN;
import static io.trivet.core.format.Formats.BYTES;
import static io.trivet.core.format.Formats.EXPIRY;
import static io.trivet.core.format.Formats.FIXED_LONG;
import static io.trivet.core.format.Formats.LONG;
import static io.trivet.core.format.Formats.PARTITION;
import static io.trivet.core.format.Formats.ROW;
import static io.trivet.core.format.Formats.STAMP;
import static io.trivet.core.format.Formats.fields;
import static io.trivet.core.format.Formats.upTo;
import static io.trivet.core.topology.ClusterMapCodec.CONFIG;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaRequest.PartitionBallot;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowSummary;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowCodec;
import io.trivet.core.format.Format;
import io.trivet.core.format.FormatTable;
import io.trivet.core.format.Formats;
import java.util.List;

/** The part of {@link RpcCodec} that encodes a leader's requests to replicas, and their responses. */
public final class ReplicaMessageCodec {
    private static final int MAX_PAGE_ROWS = 10_000;

    private static final Format<Integer> LIMIT = upTo(MAX_PAGE_ROWS).requiring(rows -> rows > 0, "a page without rows");
    private static final Format<Row.Entry> ENTRY =
            Formats.of(1 + RowCodec.MIN_BYTES, RowCodec::writeEntry, RowCodec::readEntry);
    private static final Format<RowSummary> SUMMARY = fields(RowSummary.class, BYTES, STAMP, BOOLEAN, EXPIRY);
    private static final Format<List<PartitionBallot>> BALLOTS =
            fields(PartitionBallot.class, PARTITION, BALLOT).list();
    private static final Format<List<PartitionBallot>> SOME_BALLOTS =
            BALLOTS.requiring(all -> !all.isEmpty(), "no ballots");

    private static final Format<KeySelection> SELECTION = new FormatTable<KeySelection>("selection of keys")
            .add(0, KeySelection.All.class, BYTES)
            .add(1, KeySelection.Unsettled.class, BYTES)
            .add(2, KeySelection.Due.class, LONG, LONG, BYTES);

    public static final Format<ReplicaRequest<?>> REQUEST = new FormatTable<ReplicaRequest<?>>("replica request")
            .add(0, ReplicaRequest.Prepare.class, PARTITION, BALLOT, FIXED_LONG, CONFIG)
            .add(1, ReplicaRequest.Accept.class, PARTITION, BALLOT, ENTRY.list())
            .add(2, ReplicaRequest.Read.class, PARTITION, BALLOT, BYTES.list())
            .add(3, ReplicaRequest.Confirm.class, SOME_BALLOTS)
            .add(4, ReplicaRequest.Purge.class, PARTITION, BALLOT, BYTES, STAMP)
            .add(5, ReplicaRequest.Digest.class, PARTITION, BALLOT, BYTES, LIMIT)
            .add(6, ReplicaRequest.ListKeys.class, PARTITION, BALLOT, SELECTION, LIMIT)
            .add(7, ReplicaRequest.ProbeLeader.class, PARTITION, BOOLEAN)
            .add(8, ReplicaRequest.ReadRange.class, PARTITION, BALLOT, BYTES, LIMIT)
            .add(9, ReplicaRequest.Settle.class, PARTITION, BALLOT, LONG)
            .add(10, ReplicaRequest.ReadStamp.class, PARTITION, BALLOT, BYTES)
            .add(11, ReplicaRequest.CheckRange.class, PARTITION, BALLOT, BYTES, LIMIT);

    public static final Format<ReplicaResponse> RESPONSE = new FormatTable<ReplicaResponse>("replica response")
            .add(0, ReplicaResponse.Promised.class, BALLOT)
            .add(1, ReplicaResponse.Refused.class, BALLOT)
            .add(2, ReplicaResponse.WrongEpoch.class, CONFIG.optional())
            .add(3, ReplicaResponse.Accepted.class, BOOLEAN.list())
            .add(4, ReplicaResponse.Rows.class, ROW.optional().list())
            .add(5, ReplicaResponse.Confirmed.class, BALLOTS)
            .add(6, ReplicaResponse.Purged.class)
            .add(7, ReplicaResponse.RangeDigest.class, FIXED_LONG, BYTES.optional())
            .add(8, ReplicaResponse.KeyPage.class, SUMMARY.list(), BOOLEAN)
            .add(9, ReplicaResponse.Leading.class, BALLOT)
            .add(10, ReplicaResponse.NotLeading.class)
            .add(11, ReplicaResponse.RowPage.class, ENTRY.list(), BOOLEAN)
            .add(12, ReplicaResponse.Position.class, LONG)
            .add(13, ReplicaResponse.Stamp.class, STAMP.optional())
            .add(14, ReplicaResponse.Unreadable.class, BYTES);

    private ReplicaMessageCodec() {}
}
