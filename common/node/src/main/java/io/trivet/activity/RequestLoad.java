package io.trivet.activity;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.vertx.core.json.JsonObject;
import java.util.stream.LongStream;

/** The work that a key, a prefix, a user or an address has caused. The bytes include the written bytes. */
record RequestLoad(long requests, long bytes, long written, long micros) {
    static final RequestLoad NONE = new RequestLoad(0, 0, 0, 0);

    RequestLoad plus(RequestLoad other) {
        return new RequestLoad(
                requests + other.requests, bytes + other.bytes, written + other.written, micros + other.micros);
    }

    /** Returns the largest of the four shares. */
    double shareOf(RequestLoad total) {
        double ofBytes = Math.max(bytes / (total.bytes + 1.0), written / (total.written + 1.0));
        return Math.max(ofBytes, Math.max(requests / (total.requests + 1.0), micros / (total.micros + 1.0)));
    }

    JsonObject toJson() {
        return JsonObject.of("requests", requests, "bytes", bytes, "written_bytes", written, "micros", micros);
    }

    void write(ByteWriter out) {
        LongStream.of(requests, bytes, written, micros).forEach(out::writeVarint);
    }

    static RequestLoad read(ByteReader in) {
        return new RequestLoad(in.readVarint(), in.readVarint(), in.readVarint(), in.readVarint());
    }
}
