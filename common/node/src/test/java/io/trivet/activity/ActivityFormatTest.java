package io.trivet.activity;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.activity.ActivityCounts.Count;
import io.trivet.activity.ActivityCounts.Histogram;
import io.trivet.auth.User;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.fixture.SampleFile;
import io.trivet.http.backend.FinishedRequest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ActivityFormatTest {
    @Test
    void theAnswerOfANodeKeepsItsBytes() throws IOException {
        List<FinishedRequest.Key> keys = List.of(new FinishedRequest.Key(Bytes.utf8("a/b"), false, 0));
        ActivityPeriod minute = new ActivityPeriod();
        minute.record(new FinishedRequest(
                "/v1/txn", false, false, 200, "shop", "::1", keys, 300, 200, 4_000, ActivityTest.NO_TIMING));
        ActivityCounts step = new ActivityCounts();
        Stream.of(Count.values())
                .forEach(count -> step.add(count, Math.floorMod(count.name().hashCode(), 1_000)));
        Stream.of(Histogram.values())
                .forEach(each -> step.record(each, each.name().length()));
        ByteWriter out = new ByteWriter();
        minute.write(out);
        out.writeMap(Map.of(7L, step), ByteWriter::writeVarint, (to, counts) -> counts.write(to));
        out.writeMap(Map.of("heap_max_bytes", 9L), ByteWriter::writeString, ByteWriter::writeVarint);

        out.writeMap(Map.of("shop", 5L), ByteWriter::writeString, ByteWriter::writeVarint);
        out.writeMap(Map.of("watches", "shop"), ByteWriter::writeString, ByteWriter::writeString);
        Map<String, Bytes> answers = Map.of("w1", Bytes.of(out.toByteArray()));
        ClusterActivity activity = new ClusterActivity("w1", List.of(), answers, 80_000);
        JsonObject read = activity.toJson(User.ANONYMOUS);
        assertEquals(300, read.getJsonArray("keys").getJsonObject(0).getLong("bytes"));
        assertEquals(9, read.getJsonArray("nodes").getJsonObject(0).getLong("heap_max_bytes"));
        assertEquals(JsonObject.of("shop", 5), read.getJsonObject("watches"));
        assertEquals(Optional.of("shop"), activity.findings().get(0).user());
        SampleFile file = new SampleFile("activity");
        file.addResult("node", HexFormat.of().formatHex(out.toByteArray()));
        file.verify();
    }
}
