package io.trivet.activity;

import io.trivet.activity.ActivityCounts.Count;
import io.trivet.activity.ActivityCounts.Histogram;
import io.trivet.core.data.Bytes;
import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import io.trivet.http.backend.FinishedRequest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ActivityFormatTest {
    @Test
    void theAnswerOfANodeKeepsItsBytes() throws IOException {
        List<FinishedRequest.Key> keys = List.of(new FinishedRequest.Key("a/b", false, 0));
        ActivityPeriod minute = new ActivityPeriod();
        minute.record(new FinishedRequest("/v1/txn", false, false, 200, "shop", "::1", keys, 300, 4_000));
        ActivityCounts step = new ActivityCounts();
        Stream.of(Count.values())
                .forEach(count -> step.add(count, Math.floorMod(count.name().hashCode(), 1_000)));
        Stream.of(Histogram.values())
                .forEach(each -> step.record(each, each.name().length()));
        Bytes encoded = new NodeActivity(minute, Map.of(7L, step), Map.of("heap_max_bytes", 9L)).encode();

        SampleFile file = new SampleFile(3, "activity");
        file.add(
                SampleFormat.ofBytes(
                        bytes -> bytes, bytes -> NodeActivity.decode(bytes).encode()),
                "node",
                encoded);
        file.verify();
    }
}
