package io.trivet.transport.cluster;

import com.hazelcast.config.GlobalSerializerConfig;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.SerializationConfig;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.StreamSerializer;
import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidObjectException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputFilter.FilterInfo;
import java.io.ObjectInputFilter.Status;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Java serialization for Hazelcast, with an allow list and limits. Hazelcast deserializes packets before it checks
 * their sender. Its own filter has no limits, and {@code jdk.serialFilter} would also restrict an application that
 * embeds a node.
 *
 * <p>No collection may contain another collection. With shared members, a few kilobytes of nested collections have a
 * hash code that takes hours to compute.
 */
final class FilteredJavaSerializer implements StreamSerializer<Object> {
    private static final int TYPE_ID = 1;

    /** The limits fit an exception with several causes, each with a full stack trace. */
    private static final ObjectInputFilter LIMITS =
            ObjectInputFilter.Config.createFilter("maxdepth=20;maxrefs=50000;maxarray=4096");

    private static final ObjectInputFilter KNOWN_PACKAGES =
            ObjectInputFilter.Config.createFilter("java.**;com.hazelcast.**;!*");

    /** Allowed besides exceptions and enums. Subpackages are excluded, and with them proxies and lambdas. */
    private static final ObjectInputFilter VALUE_CLASSES = ObjectInputFilter.Config.createFilter(String.join(
            ";",
            "java.lang.*;com.hazelcast.version.*;java.util.UUID",
            "java.util.ArrayList;java.util.LinkedList;java.util.Map$Entry",
            "java.util.HashSet;java.util.LinkedHashSet;java.util.HashMap;java.util.LinkedHashMap",
            "java.util.Collections$Empty*;java.util.Collections$Singleton*;java.util.Collections$Unmodifiable*",
            "java.util.CollSer;java.util.ImmutableCollections$*",
            "!*"));

    /** Replaces Hazelcast's Java serializers, and turns off its reflective compact serializer. */
    static void install(SerializationConfig config) {
        JavaSerializationFilterConfig rejectAll = new JavaSerializationFilterConfig().setDefaultsDisabled(true);
        rejectAll.getBlacklist().addPrefixes("");
        config.setJavaSerializationFilterConfig(rejectAll);
        config.getCompactSerializationConfig().setZeroConfigFilter(rejectAll);
        config.setGlobalSerializerConfig(new GlobalSerializerConfig()
                .setImplementation(new FilteredJavaSerializer())
                .setOverrideJavaSerialization(true));
    }

    @Override
    public int getTypeId() {
        return TYPE_ID;
    }

    @Override
    public void write(ObjectDataOutput out, Object object) throws IOException {
        ObjectOutputStream stream = new ObjectOutputStream((OutputStream) out);
        stream.writeObject(object);
        stream.flush();
    }

    @Override
    public Object read(ObjectDataInput in) throws IOException {
        try {
            return new FilteredInput((InputStream) in).readObject();
        } catch (ClassNotFoundException unknown) {
            throw new IOException(unknown);
        }
    }

    private static final class FilteredInput extends ObjectInputStream {
        private int hashTables;

        FilteredInput(InputStream in) throws IOException {
            super(in);
            setObjectInputFilter(this::check);
            enableResolveObject(true);
        }

        private Status check(FilterInfo info) {
            Class<?> type = info.serialClass();
            // An inner hash table could hash the outer ones before they are complete, and thus before their check.
            if (type == Map.Entry[].class) {
                hashTables++;
            }
            if (hashTables > 1 || LIMITS.checkInput(info) == Status.REJECTED) {
                return Status.REJECTED;
            }
            boolean isExceptionOrEnum =
                    type != null && (Throwable.class.isAssignableFrom(type) || Enum.class.isAssignableFrom(type));
            return (isExceptionOrEnum ? KNOWN_PACKAGES : VALUE_CLASSES).checkInput(info);
        }

        /** Sees each complete object before the object that contains it can hash it. */
        @Override
        protected Object resolveObject(Object object) throws IOException {
            if (membersOf(object).anyMatch(member -> member instanceof Collection || member instanceof Map)) {
                throw new InvalidObjectException("a collection contains another collection");
            }
            return object;
        }

        private static Stream<?> membersOf(Object object) {
            if (object instanceof Map<?, ?> map) {
                return Stream.concat(map.keySet().stream(), map.values().stream());
            }
            return object instanceof Collection<?> collection ? collection.stream() : Stream.empty();
        }
    }
}
