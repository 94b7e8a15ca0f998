package io.trivet.core.format;

import static io.trivet.core.data.ByteReader.malformed;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The format of a sealed interface: one byte with the code of the record, and then its components.
 *
 * <p>A record may have several lines, such as a short form and an extended form. It is written with the first line
 * that {@linkplain Format#fits fits}. The reader rejects any other form, so each value has exactly one encoding.
 */
public final class FormatTable<T> implements Format<T> {
    private final String subject;
    private final List<Line<T>> byCode = new ArrayList<>(Collections.nCopies(256, null));
    private final Map<Class<?>, List<Line<T>>> byRecord = new HashMap<>();

    private record Line<T>(int code, Format<T> format, boolean isFirstForm) {}

    /** @param subject names the interface in error messages */
    public FormatTable(String subject) {
        this.subject = subject;
    }

    /** Adds a line with one format for each component of the record. Call this only where you declare the table. */
    @SuppressWarnings("unchecked")
    public FormatTable<T> add(int code, Class<? extends T> record, Format<?>... formats) {
        byRecord.putIfAbsent(record, new ArrayList<>());
        List<Line<T>> forms = byRecord.get(record);
        Line<T> line = new Line<>(code, (Format<T>) Formats.fields(record, formats), forms.isEmpty());
        if (byCode.set(code, line) != null) {
            throw new IllegalStateException("The code " + code + " of the " + subject + " has two lines.");
        }
        forms.add(line);
        return this;
    }

    @Override
    public void write(ByteWriter out, T value) {
        Line<T> line = lineFor(value);
        out.writeByte(line.code());
        line.format().write(out, value);
    }

    @Override
    public T read(ByteReader in) {
        return read(in.readByte(), in);
    }

    /** Reads the components, if the caller has already read the code. */
    public T read(int code, ByteReader in) {
        Line<T> line = byCode.get(code);
        if (line == null) {
            throw malformed("unknown " + subject);
        }
        T value = line.format().read(in);
        if (!line.isFirstForm() && lineFor(value) != line) {
            throw malformed("redundant form of the " + subject);
        }
        return value;
    }

    private Line<T> lineFor(T value) {
        List<Line<T>> forms = byRecord.get(value.getClass());
        if (forms == null) {
            throw new IllegalStateException(
                    value.getClass().getName() + " has no format. Add a line to the table of its codec.");
        }
        int index = 0;
        while (index < forms.size() - 1 && !forms.get(index).format().fits(value)) {
            index++;
        }
        return forms.get(index);
    }
}
