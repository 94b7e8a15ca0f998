package io.trivet.core.format;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;

/**
 * Writes the components of a record in their order. The compiler cannot compare the formats with the components, so
 * the tests of the samples do that.
 *
 * <p>This class uses plain reflection, and looks at a record only when it is first sent or received. Method handles
 * for all records would delay the start of a node, because the JVM generates classes for them.
 */
final class RecordFormat<T> implements Format<T> {
    private final Class<T> type;
    private final Format<Object>[] formats;
    private volatile Members<T> members;

    private record Members<T>(Constructor<T> constructor, Field[] fields) {}

    @SuppressWarnings("unchecked")
    RecordFormat(Class<T> type, Format<?>[] formats) {
        this.type = type;
        this.formats = (Format<Object>[]) formats;
    }

    @Override
    public void write(ByteWriter out, T record) {
        Field[] fields = members().fields();
        for (int i = 0; i < formats.length; i++) {
            formats[i].write(out, valueOf(fields[i], record));
        }
    }

    @Override
    public T read(ByteReader in) {
        Object[] values = new Object[formats.length];
        for (int i = 0; i < formats.length; i++) {
            values[i] = formats[i].read(in);
        }
        try {
            return members().constructor().newInstance(values);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalArgumentException("Malformed data: " + e.getCause().getMessage(), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public int minBytes() {
        int sum = 0;
        for (Format<?> format : formats) {
            sum += format.minBytes();
        }
        return sum;
    }

    private static Object valueOf(Field field, Object record) {
        try {
            return field.get(record);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Two threads may both look the members up. Their results are equal. */
    private Members<T> members() {
        if (members == null) {
            members = findMembers();
        }
        return members;
    }

    private Members<T> findMembers() {
        RecordComponent[] components = type.getRecordComponents();
        if (components.length != formats.length) {
            throw new IllegalStateException("%s has %d components, but its format has %d."
                    .formatted(type.getName(), components.length, formats.length));
        }
        Field[] fields = new Field[components.length];
        Class<?>[] types = new Class<?>[components.length];
        try {
            for (int i = 0; i < components.length; i++) {
                fields[i] = type.getDeclaredField(components[i].getName());
                fields[i].setAccessible(true);
                types[i] = components[i].getType();
            }
            Constructor<T> constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return new Members<>(constructor, fields);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
