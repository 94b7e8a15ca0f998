package io.trivet.http.service;

import static org.junit.jupiter.api.Assertions.assertNotSame;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that parsing retains no client data. */
class JsonReaderTest {
    @Test
    void doesNotCacheFieldNamesAcrossRequests() {
        assertNotSame(firstName(), firstName());
    }

    private static String firstName() {
        List<String> names = new ArrayList<>();
        JsonReader.read("{\"name\":1}".getBytes(StandardCharsets.UTF_8), input -> {
            input.object("It", names::add);
            return names;
        });
        return names.get(0);
    }
}
