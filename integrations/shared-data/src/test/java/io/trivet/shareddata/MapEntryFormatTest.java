package io.trivet.shareddata;

import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class MapEntryFormatTest {
    private final EntryCodec codec = new EntryCodec(new FilteredSerializer(""));

    @Test
    void keysAndValues() throws IOException {
        SampleFile file = new SampleFile("shared-data");
        List<Object> objects = List.of(
                "a",
                'b',
                true,
                (byte) 1,
                (short) 2,
                3,
                4L,
                0.5f,
                0.25,
                new UUID(1, 2),
                JsonObject.of("a", 1),
                JsonArray.of(1),
                Buffer.buffer(new byte[] {0}),
                Instant.EPOCH);
        for (Object object : objects) {
            String type =
                    object instanceof Buffer ? "Buffer" : object.getClass().getSimpleName();
            file.add(new SampleFormat<>(codec::encodeKey, codec::decodeKey), "key." + type, object);
            file.add(SampleFormat.ofBuffers(codec::encode, codec::decode), "value." + type, object);
        }
        file.verify();
    }
}
