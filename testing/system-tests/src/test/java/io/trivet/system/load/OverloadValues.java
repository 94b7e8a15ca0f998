package io.trivet.system.load;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;

/** Creates and checks values without copying them. A value's number is its offset into shared random bytes. */
final class OverloadValues {
    static final int LARGE = 1 << 20;

    private final ByteBuf noise;

    OverloadValues() {
        byte[] bytes = new byte[2 * LARGE];
        new Random(1).nextBytes(bytes);
        noise = direct(bytes);
    }

    /** Netty sends a direct buffer without copying it. */
    private static ByteBuf direct(byte[] bytes) {
        return Unpooled.unreleasableBuffer(Unpooled.directBuffer(bytes.length).writeBytes(bytes));
    }

    Buffer make(int number, int size) {
        return BufferInternal.buffer(noise.slice(number, size));
    }

    /** Whether the body is exactly the large value with this number. */
    Future<Boolean> matches(HttpClientResponse response, int number) {
        ByteBuffer expected = noise.nioBuffer(number, LARGE);
        AtomicBoolean same = new AtomicBoolean(true);
        response.handler(piece -> {
            int length = Math.min(piece.length(), expected.remaining());
            same.compareAndSet(
                    true,
                    expected.slice()
                            .limit(length)
                            .equals(((BufferInternal) piece).getByteBuf().nioBuffer()));
            expected.position(expected.position() + length);
        });
        return response.end().map(ended -> same.get() && !expected.hasRemaining());
    }

    Buffer batchOfPuts(String prefix, int count, int size) {
        JsonArray operations = new JsonArray();
        for (int i = 0; i < count; i++) {
            JsonObject value = new JsonObject()
                    .put(
                            "base64",
                            Base64.getEncoder().encodeToString(make(i, size).getBytes()));
            operations.add(
                    new JsonObject().put("op", "put").put("key", prefix + i).put("value", value));
        }
        return BufferInternal.buffer(
                direct(new JsonObject().put("operations", operations).toBuffer().getBytes()));
    }
}
