package io.trivet.blocking;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** Ignores unknown fields, so that an older version of an application can read what a newer one has written. */
final class DefaultJsonCodec implements JsonCodec {
    @Override
    public byte[] write(@Nullable Object value) throws IOException {
        return Lazy.MAPPER.writeValueAsBytes(value);
    }

    @Override
    public <T> @Nullable T read(byte[] json, Class<T> type) throws IOException {
        return Lazy.MAPPER.readValue(json, type);
    }

    @Override
    public @Nullable Object readGeneric(byte[] json, Type type) throws IOException {
        return Lazy.MAPPER.readValue(json, Lazy.MAPPER.constructType(type));
    }

    /** An application without typed values need not load Jackson's mapper. */
    private static final class Lazy {
        static final ObjectMapper MAPPER = new ObjectMapper()
                .registerModule(new JavaTimeModule())
                .disable(
                        SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                        SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    }
}
