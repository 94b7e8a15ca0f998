package io.trivet.core.format;

import static io.trivet.core.data.ByteReader.require;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The bytes of one type. One declaration both writes and reads them, so the two cannot disagree. {@link Formats} has
 * the basic formats, and {@link FormatTable} combines the records of a sealed interface.
 */
public interface Format<T> {
    void write(ByteWriter out, T value);

    /** Throws an {@link IllegalArgumentException} if the bytes are malformed. */
    T read(ByteReader in);

    /** No value is shorter than this. A list uses it to reject a false length before it allocates memory. */
    default int minBytes() {
        return 1;
    }

    default Format<List<T>> list() {
        int elementBytes = minBytes();
        return Formats.of(
                (out, values) -> out.writeList(values, this::write), in -> in.readList(elementBytes, this::read));
    }

    default Format<Optional<T>> optional() {
        return Formats.of((out, value) -> out.writeOptional(value, this::write), in -> in.readOptional(this::read));
    }

    /** Returns the format of another type, which is converted to this type and back. */
    default <U> Format<U> as(Function<T, U> decode, Function<U, T> encode) {
        return Formats.of(minBytes(), (out, value) -> write(out, encode.apply(value)), in -> decode.apply(read(in)));
    }

    /** Rejects the input as malformed if its value breaks the rule. */
    default Format<T> requiring(Predicate<T> rule, String problem) {
        return Formats.of(minBytes(), this::write, in -> {
            T value = read(in);
            require(rule.test(value), problem);
            return value;
        });
    }
}
