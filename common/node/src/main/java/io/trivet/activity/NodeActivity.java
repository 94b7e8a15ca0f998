package io.trivet.activity;

import io.trivet.activity.ActivityCounts.Count;
import io.trivet.activity.ActivityCounts.Histogram;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Optional;

/**
 * The answer of one node.
 *
 * @param steps by the number of steps since 1970
 * @param gauges by the names of their JSON fields
 */
record NodeActivity(ActivityPeriod minute, Map<Long, ActivityCounts> steps, Map<String, Long> gauges) {
    /** The 75th percentile ignores a single pause, and shows a lasting change after a quarter of a minute. */
    Optional<Long> typicalMicros(Histogram histogram) {
        return minute.counts.percentileMicros(histogram, 75);
    }

    JsonObject toJson(String name, double seconds) {
        JsonObject json = JsonObject.of("name", name)
                .mergeIn(minute.counts.requestsToJson(seconds))
                .put("cpu_percent", Math.round(100 * minute.counts.get(Count.CPU_MICROS) / 1e6 / seconds));
        typicalMicros(Histogram.EVENT_LOOP_DELAY).ifPresent(micros -> json.put("delay_micros", micros));
        typicalMicros(Histogram.COMMIT).ifPresent(micros -> json.put("commit_micros", micros));
        gauges.forEach(json::put);
        return json;
    }

    Bytes encode() {
        ByteWriter out = new ByteWriter();
        minute.write(out);
        out.writeMap(steps, ByteWriter::writeVarint, (to, counts) -> counts.write(to));
        out.writeMap(gauges, ByteWriter::writeString, ByteWriter::writeVarint);
        return Bytes.of(out.toByteArray());
    }

    static NodeActivity decode(Bytes bytes) {
        ByteReader in = new ByteReader(bytes.array());
        return new NodeActivity(
                ActivityPeriod.read(in),
                in.readMap(ByteReader::readVarint, ActivityCounts::read),
                in.readMap(ByteReader::readString, ByteReader::readVarint));
    }
}
