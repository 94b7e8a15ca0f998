package io.trivet.blocking;

import java.io.IOException;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * Converts typed values. The default handles records, beans and {@code java.time}. It is a renamed copy of Jackson, so
 * it <b>ignores Jackson's annotations</b>. To use them, implement this interface with your own mapper.
 */
public interface JsonCodec {
    /** Returns the value as JSON in UTF-8. */
    byte[] write(@Nullable Object value) throws IOException;

    /** Parses JSON in UTF-8. */
    <T> @Nullable T read(byte[] json, Class<T> type) throws IOException;

    /** Parses JSON as a generic type. Only a {@link JsonType} needs this method. */
    default @Nullable Object readGeneric(byte[] json, Type type) throws IOException {
        throw new UnsupportedOperationException("Implement JsonCodec.readGeneric to read " + type + ".");
    }
}
