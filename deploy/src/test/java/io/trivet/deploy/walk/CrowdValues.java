package io.trivet.deploy.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;

/** Values that prove their own integrity: a number, followed by random bytes that the number determines. */
final class CrowdValues {
    static final int LARGE = 1 << 20;

    private final byte[] noise = new byte[2 * LARGE];

    CrowdValues() {
        new Random(1).nextBytes(noise);
    }

    Buffer make(int number, int size) {
        return Buffer.buffer(size).appendInt(number).appendBytes(noise, number, size - Integer.BYTES);
    }

    /** Returns the number of the value, or throws if the value is damaged. */
    int check(Buffer value, int size) {
        assertEquals(size, value.length(), "the length of a value");
        int number = value.getInt(0);
        assertTrue(
                Arrays.equals(value.getBytes(), Integer.BYTES, size, noise, number, number + size - Integer.BYTES),
                "a value is damaged");
        return number;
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
        return new JsonObject().put("operations", operations).toBuffer();
    }
}
