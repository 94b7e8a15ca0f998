package io.trivet.core.data;

import static io.trivet.fixture.FixedValues.FULL_ROW;
import static io.trivet.fixture.FixedValues.KEY;
import static io.trivet.fixture.FixedValues.OLDER_STAMP;
import static io.trivet.fixture.FixedValues.OPERATION;
import static io.trivet.fixture.FixedValues.ROW;
import static io.trivet.fixture.FixedValues.STAMP;
import static io.trivet.fixture.FixedValues.TIME;
import static io.trivet.fixture.FixedValues.TOMBSTONE;
import static io.trivet.fixture.FixedValues.reply;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.api.impl.KeyHash;
import io.trivet.core.history.HistoryEntry;
import io.trivet.core.history.HistoryRule;
import io.trivet.core.history.HistoryRules;
import io.trivet.core.history.VersionList;
import io.trivet.core.undo.HistoryRuleStore;
import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the samples of rows, of the records within rows, and of the hashes that databases store. */
final class RowFormatTest {
    private static final SampleFormat<Row> ROWS = SampleFormat.ofFields(RowCodec::write, RowCodec::read);

    @Test
    void rows() throws IOException {
        SampleFile file = new SampleFile("rows");
        file.add(ROWS, "plain", ROW);
        file.add(ROWS, "tombstone", TOMBSTONE);
        file.add(ROWS, "full", FULL_ROW);
        file.addEach(ROWS, "reply", WriteReply.Kind.values(), kind -> rowWith(reply(kind)));
        file.addEach(
                through(
                        decision -> rowWith(decision.toReply()),
                        row -> StoredDecision.of(
                                row.state().recent().operations().get(0).reply())),
                "decision",
                Decision.Kind.values(),
                kind -> new StoredDecision(STAMP, new Decision(kind, 4)));
        file.add(
                through(metadata -> new Row(STAMP, metadata.toState()), row -> PartitionMetadata.of(Optional.of(row))),
                "watermark",
                new PartitionMetadata(OPERATION, 5, OLDER_STAMP, 900, Bytes.utf8("sites"), Bytes.EMPTY, TIME));
        addHistories(file);
        file.verify(Row.class);
    }

    private static void addHistories(SampleFile file) {
        HistoryRule rule = new HistoryRule(KEY, 10, 60_000, TIME, 30_000);
        file.addEach(
                through(
                        versions -> new Row(STAMP, ROW.state().withHistory(versions.toStored())),
                        row -> VersionList.of(row.state(), rule, 0)),
                "history",
                HistoryEntry.Kind.values(),
                kind -> new VersionList(
                        rule,
                        List.of(
                                HistoryEntry.of(kind, new Author("ann", 2), Optional.of(OPERATION), ROW.state()),
                                HistoryEntry.withoutAuthor(HistoryEntry.Kind.PUT, ROW.state()))));
        file.add(
                through(
                        rules -> new Row(
                                STAMP,
                                rules.installIn(PartitionMetadata.NONE)
                                        .withExpiredUpTo(TIME)
                                        .toState()),
                        row -> HistoryRules.decode(
                                PartitionMetadata.of(Optional.of(row)).historyRules())),
                "history-rules",
                new HistoryRules(7, List.of(rule)));
        new HistoryRuleStore(request -> {
                    file.addResult(
                            "history-rules.key",
                            HexFormat.of().formatHex(request.key().array()));
                    return Future.failedFuture("only the key counts");
                })
                .read();
        file.addResult(
                "digest.history",
                digest(KEY, new Row(STAMP, ROW.state().withHistory(new StoredHistory(KEY, TIME))), 0));
    }

    private static <T> SampleFormat<T> through(Function<T, Row> toRow, Function<Row, T> fromRow) {
        return new SampleFormat<>(toRow.andThen(ROWS.encode()), ROWS.decode().andThen(fromRow));
    }

    private static Row rowWith(WriteReply reply) {
        List<RecentOperations.Entry> entries = List.of(new RecentOperations.Entry(OPERATION, 1, 2, reply));
        return new Row(STAMP, TOMBSTONE.state().withRecentOperations(new RecentOperations(entries, OperationId.NONE)));
    }

    /** A later release can use these flags for new fields. */
    @ParameterizedTest
    @ValueSource(ints = {0x40, 0x80})
    void rejectsUnusedFlags(int flag) {
        byte[] bytes = RowCodec.pack(ROW);
        bytes[0] |= (byte) flag;

        assertThrows(IllegalArgumentException.class, () -> RowCodec.unpack(bytes));
    }

    @Test
    void hashes() throws IOException {
        SampleFile file = new SampleFile("hashes");
        file.addResult("digest.full", digest(KEY, FULL_ROW, 0));
        // The four digests below come from an independent implementation.
        Row.Entry entry = TestRows.entry("key", 3, 9, "value");
        file.addResult("digest.plain", digest(entry.key(), entry.row(), 0));
        file.addResult("digest.seeded", digest(entry.key(), entry.row(), 1));
        file.addResult(
                "digest.tombstone",
                digest(entry.key(), TestRows.tombstone("key", 3, 9).row(), 0));
        file.addResult(
                "digest.absent", digest(Bytes.EMPTY, new Row(RowStamp.NONE, KeyState.absent(0, OperationId.NONE)), 0));
        for (String key : List.of("", "a", "user:1", "user:2", "order/4711")) {
            for (int partitions : List.of(128, 1_000)) {
                file.addResult(
                        "partition-of-" + partitions + "." + key,
                        KeyHash.partition(Bytes.utf8(key).array(), partitions));
            }
        }

        for (String key : List.of("orders/@42/items/7", "@42/", "@42/@43/a", "orders/@42", "@/a", "a@42/b")) {
            file.addResult(
                    "partition-of-key." + key,
                    KeyHash.partitionOfKey(Bytes.utf8(key).array(), 1_000));
        }
        file.verify();
    }

    private static String digest(Bytes key, Row row, long seed) {
        return Long.toHexString(RowDigest.of(key, row, seed));
    }
}
