package io.trivet.worker.store;

import io.trivet.core.data.Bytes;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Rows by their keys. The offset keeps the inner query one by itself, which is planned with the whole key as given. As
 * a join of three tables it was planned, while there were no rows, to go through all of them for each key.
 *
 * <p>Of large values a query answers the first few only: all that wait could be more than there is memory.
 */
final class ReadQuery implements Query<ReadQuery.Keys, ReadQuery.Found> {
    private static final int FEW = 8;
    private static final int LARGE_BYTES = 32 << 10;
    private static final String IS_LATER = "i.at > " + FEW + " and octet_length(r.value) > " + LARGE_BYTES;

    record Keys(int partition, List<Bytes> keys) {}

    /** @param later places of keys that have to be asked for again; there is nothing in {@code rows} then */
    record Found(List<Optional<io.trivet.core.data.Row>> rows, List<Integer> later) {}

    @Override
    public String sql() {
        return FENCED
                + """
                select i.at, coalesce(%s, false), %s
                from f cross join unnest($3::int[], $4::bytea[]) with ordinality as i(partition, key, at)
                  left join partitions p on p.partition = i.partition
                  left join lateral (
                    select * from rows r
                    where r.partition = i.partition and r.fill = coalesce(p.fill, 0) and r.key = i.key
                    offset 0
                  ) r on true""".formatted(
                        IS_LATER,
                        Rows.COLUMNS.replace("r.value,", "case when " + IS_LATER + " then null else r.value end,"));
    }

    @Override
    public void parameters(List<Keys> questions, Tuple into) {
        List<Integer> partitions = new ArrayList<>();
        List<Buffer> keys = new ArrayList<>();
        for (Keys question : questions) {
            for (Bytes key : question.keys) {
                partitions.add(question.partition);
                keys.add(Buffer.buffer(key.array()));
            }
        }
        into.addValue(partitions.toArray(Integer[]::new)).addValue(keys.toArray(Buffer[]::new));
    }

    @Override
    public List<Found> answers(List<Keys> questions, RowSet<Row> found) {
        int asked =
                questions.stream().mapToInt(question -> question.keys.size()).sum();
        List<Optional<io.trivet.core.data.Row>> rows = new ArrayList<>(Collections.nCopies(asked, Optional.empty()));
        BitSet later = new BitSet(asked);
        for (Row row : found) {
            int at = row.getInteger(0) - 1;
            if (row.getBoolean(1)) {
                later.set(at);
            } else {
                rows.set(at, Rows.row(row, 2));
            }
        }
        List<Found> answers = new ArrayList<>(questions.size());
        int from = 0;
        for (Keys question : questions) {
            int to = from + question.keys.size();
            answers.add(new Found(
                    List.copyOf(rows.subList(from, to)),
                    later.get(from, to).stream().boxed().toList()));
            from = to;
        }
        return answers;
    }
}
