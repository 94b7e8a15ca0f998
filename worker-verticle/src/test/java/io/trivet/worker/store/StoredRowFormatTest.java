package io.trivet.worker.store;

import static io.trivet.fixture.FixedValues.FULL_ROW;
import static io.trivet.fixture.FixedValues.KEY;
import static io.trivet.fixture.FixedValues.ROW;
import static io.trivet.fixture.FixedValues.TOMBSTONE;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowCodec;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.StoredHistory;
import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Tuple;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks the samples of the columns and log records that hold rows in PostgreSQL. */
final class StoredRowFormatTest {
    private static final RowColumns.PrimaryKey PRIMARY_KEY = new RowColumns.PrimaryKey(5, 2, KEY);
    private static final int STATE_COLUMN = 8;

    @Test
    void columns() throws IOException {
        SampleFile file = new SampleFile("row-columns");
        SampleFormat<Row> state =
                SampleFormat.ofBuffers(row -> (Buffer) columnsOf(row).get(STATE_COLUMN), StateColumn::decode);
        Map.of("plain", ROW, "tombstone", TOMBSTONE, "full", FULL_ROW).forEach((name, row) -> {
            file.add(state, name + ".state", new Row(row.stamp(), row.state().withValueBytes(Bytes.EMPTY)));
            List<Object> others = new ArrayList<>(columnsOf(row));
            others.remove(STATE_COLUMN);
            file.addResult(name + ".others", others);
        });
        file.add(
                state,
                "history.state",
                new Row(TOMBSTONE.stamp(), TOMBSTONE.state().withHistory(new StoredHistory(KEY, 900))));
        file.verify();
    }

    private static List<Object> columnsOf(Row row) {
        RowColumns.Parameters parameters = new RowColumns.Parameters(1);
        parameters.add(PRIMARY_KEY, row);
        Tuple arrays = Tuple.tuple();
        parameters.addTo(arrays, Set.of());
        return IntStream.range(0, STATE_COLUMN + 2)
                .mapToObj(column -> ((Object[]) arrays.getValue(column))[0])
                .toList();
    }

    @Test
    void logRecords() throws IOException {
        SampleFile file = new SampleFile("log-records");
        file.add(recordAfter(new byte[0]), "whole-row", FULL_ROW);
        Row changed =
                new Row(new RowStamp(Ballot.of(4, 1, 1), 1), FULL_ROW.state().withValueBytes(Bytes.utf8("next")));
        file.add(recordAfter(RowCodec.pack(FULL_ROW)), "changed-row", changed);
        file.verify();
    }

    private static SampleFormat<Row> recordAfter(byte[] previous) {
        return SampleFormat.ofBuffers(
                row -> {
                    LogRecord record = new LogRecord();
                    record.add(PRIMARY_KEY, RowCodec.pack(row), previous, previous.length);
                    return record.toBuffer();
                },
                record -> {
                    Map<RowColumns.PrimaryKey, byte[]> rows = new HashMap<>(Map.of(PRIMARY_KEY, previous));
                    LogRecord.replay(record.getBytes(), rows);
                    return RowCodec.unpack(rows.get(PRIMARY_KEY));
                });
    }
}
