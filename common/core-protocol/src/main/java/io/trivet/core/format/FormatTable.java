package io.trivet.core.format;

import static io.trivet.core.data.ByteReader.malformed;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The format of a sealed interface: one byte with the code of the record, and then its components. */
public final class FormatTable<T> implements Format<T> {
    private final String subject;
    private final List<Line<T>> byCode = new ArrayList<>(Collections.nCopies(256, null));
    private final Map<Class<?>, Line<T>> byRecord = new HashMap<>();

    private record Line<T>(int code, Format<T> format) {}

    /** @param subject names the interface in error messages */
    public FormatTable(String subject) {
        this.subject = subject;
    }

    /** Adds a line with one format for each component of the record. Call this only where you declare the table. */
    @SuppressWarnings("unchecked")
    public FormatTable<T> add(int code, Class<? extends T> record, Format<?>... formats) {
        Line<T> line = new Line<>(code, (Format<T>) Formats.fields(record, formats));
        if (byCode.set(code, line) != null || byRecord.put(record, line) != null) {
            throw new IllegalStateException(
                    "The code " + code + " of the " + subject + ", or its record, has two lines.");
        }
        return this;
    }

    @Override
    public void write(ByteWriter out, T value) {
        Line<T> line = byRecord.get(value.getClass());
        if (line == null) {
            throw new IllegalStateException(
                    value.getClass().getName() + " has no format. Add a line to the table of its codec.");
        }
        out.writeByte(line.code());
        line.format().write(out, value);
    }

    @Override
    public T read(ByteReader in) {
        Line<T> line = byCode.get(in.readByte());
        if (line == null) {
            throw malformed("unknown " + subject);
        }
        return line.format().read(in);
    }
}
