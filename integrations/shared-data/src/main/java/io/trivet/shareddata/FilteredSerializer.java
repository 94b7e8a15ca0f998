package io.trivet.shareddata;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.ClusterSerializable;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.lang.constant.Constable;
import java.util.HashMap;
import java.util.Map;

/** Serializes the application's objects. Stored bytes can create instances of allowed classes only. */
final class FilteredSerializer {
    private static final String LIMITS = "maxdepth=20;maxarray=1048576;";

    /** Hash tables are not among these, because a few nested sets can keep a reader busy for hours. */
    private static final String DEFAULT_CLASSES =
            ";java.lang.*;java.math.*;java.time.*;java.util.UUID;java.util.Date;java.util.ArrayList;!*";

    private final ObjectInputFilter filter;

    FilteredSerializer(String allowedClasses) {
        try {
            filter = ObjectInputFilter.Config.createFilter(LIMITS + allowedClasses + DEFAULT_CLASSES);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("The option 'allowedClasses' is invalid: " + e.getMessage(), e);
        }
    }

    Buffer writeClusterObject(ClusterSerializable object) {
        Buffer name = Buffer.buffer(object.getClass().getName());
        Buffer content = Buffer.buffer();
        object.writeToBuffer(content);
        return Buffer.buffer()
                .appendUnsignedShort(name.length())
                .appendBuffer(name)
                .appendBuffer(content);
    }

    Object readClusterObject(Buffer bytes) {
        int start = Short.BYTES + bytes.getUnsignedShort(0);
        try {
            Class<?> type = load(bytes.getString(Short.BYTES, start));
            check(new SingleClass(type, -1, 1, 0, 0));
            ClusterSerializable object =
                    type.asSubclass(ClusterSerializable.class).getConstructor().newInstance();
            object.readFromBuffer(0, bytes.getBuffer(start, bytes.length()));
            return object;
        } catch (ReflectiveOperationException e) {
            throw failure(e, "The class must be public and have a public constructor without parameters.");
        }
    }

    Buffer writeJavaObject(Object object) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new CanonicalOutput(bytes)) {
            out.writeObject(object);
        } catch (IOException e) {
            throw failure(e, "All fields must be serializable.");
        }
        return Buffer.buffer(bytes.toByteArray());
    }

    Object readJavaObject(Buffer bytes) {
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.getBytes())) {
            @Override
            protected Class<?> resolveClass(ObjectStreamClass type) throws ClassNotFoundException {
                return load(type.getName());
            }
        }) {
            // The filter of the whole JVM still applies.
            in.setObjectInputFilter(ObjectInputFilter.merge(this::check, in.getObjectInputFilter()));
            return in.readObject();
        } catch (IOException | ClassNotFoundException e) {
            throw e.getCause() instanceof IllegalArgumentException rejection
                    ? rejection
                    : failure(e, "The writer and the reader need compatible classes.");
        }
    }

    /** Throws instead of returning a rejection, because Java's own message does not name the class. */
    private ObjectInputFilter.Status check(ObjectInputFilter.FilterInfo info) {
        ObjectInputFilter.Status status = filter.checkInput(info);
        if (status == ObjectInputFilter.Status.REJECTED) {
            String name = info.serialClass() == null
                    ? "an object"
                    : info.serialClass().getTypeName();
            throw new IllegalArgumentException("The filter of shared maps rejects " + name
                    + ". Nothing was changed. Allow the class, or raise maxdepth or maxarray, in 'allowedClasses'.");
        }
        return status;
    }

    /** Does not initialize the class, so none of its code runs before the filter. */
    private static Class<?> load(String name) throws ClassNotFoundException {
        try {
            return Class.forName(name, false, Thread.currentThread().getContextClassLoader());
        } catch (ClassNotFoundException e) {
            return Class.forName(name, false, FilteredSerializer.class.getClassLoader());
        }
    }

    private static IllegalArgumentException failure(Exception cause, String advice) {
        return new IllegalArgumentException(
                "Cannot convert a map entry (" + cause + "). Nothing was changed. " + advice, cause);
    }

    private record SingleClass(Class<?> serialClass, long arrayLength, long depth, long references, long streamBytes)
            implements ObjectInputFilter.FilterInfo {}

    /** Writes the same bytes whether equal strings or boxed values are one instance or several. */
    private static final class CanonicalOutput extends ObjectOutputStream {
        private final Map<Object, Object> seen = new HashMap<>();

        CanonicalOutput(OutputStream out) throws IOException {
            super(out);
            enableReplaceObject(true);
        }

        @Override
        protected Object replaceObject(Object object) {
            return object instanceof Constable ? seen.computeIfAbsent(object, first -> first) : object;
        }
    }
}
