package io.trivet.transport.cluster;

import com.hazelcast.config.GlobalSerializerConfig;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.SerializationConfig;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.StreamSerializer;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputFilter;
import java.io.ObjectInputFilter.FilterInfo;
import java.io.ObjectInputFilter.Status;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;

/**
 * Java serialization for Hazelcast, with an allow list and limits. Hazelcast deserializes packets before it checks
 * their sender. Its own filter has no limits, and {@code jdk.serialFilter} would also restrict an application that
 * embeds a node.
 */
final class FilteredJavaSerializer implements StreamSerializer<Object> {
    private static final int TYPE_ID = 1;

    /** The limits fit an exception with several causes, each with a full stack trace. */
    private static final ObjectInputFilter LIMITS =
            ObjectInputFilter.Config.createFilter("maxdepth=20;maxrefs=50000;maxarray=4096");

    private static final ObjectInputFilter KNOWN_PACKAGES =
            ObjectInputFilter.Config.createFilter("java.**;com.hazelcast.**;!*");

    /** Allowed besides exceptions and enums. Subpackages are excluded, and with them proxies and lambdas. */
    private static final ObjectInputFilter VALUE_CLASSES =
            ObjectInputFilter.Config.createFilter("java.lang.*;java.util.*;com.hazelcast.version.*;!*");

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
        ObjectInputStream stream = new ObjectInputStream((InputStream) in);
        stream.setObjectInputFilter(FilteredJavaSerializer::check);
        try {
            return stream.readObject();
        } catch (ClassNotFoundException unknown) {
            throw new IOException(unknown);
        }
    }

    private static Status check(FilterInfo info) {
        if (LIMITS.checkInput(info) == Status.REJECTED) {
            return Status.REJECTED;
        }
        Class<?> type = info.serialClass();
        boolean isExceptionOrEnum =
                type != null && (Throwable.class.isAssignableFrom(type) || Enum.class.isAssignableFrom(type));
        return (isExceptionOrEnum ? KNOWN_PACKAGES : VALUE_CLASSES).checkInput(info);
    }
}
