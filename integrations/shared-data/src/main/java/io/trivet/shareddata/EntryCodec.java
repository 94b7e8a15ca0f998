package io.trivet.shareddata;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.ClusterSerializable;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Encodes the keys and values of maps as a type, a colon and the content, such as {@code int:7}. This format is stored,
 * so it must not change.
 */
record EntryCodec(FilteredSerializer serializer) {
    /** Starts a key that is not printable text. Base64 follows. */
    private static final String BINARY_KEY = "~";

    private static final List<TextType> TEXT_TYPES = List.of(
            new TextType("string", String.class, text -> text),
            new TextType("char", Character.class, text -> text.charAt(0)),
            new TextType("boolean", Boolean.class, Boolean::valueOf),
            new TextType("byte", Byte.class, Byte::valueOf),
            new TextType("short", Short.class, Short::valueOf),
            new TextType("int", Integer.class, Integer::valueOf),
            new TextType("long", Long.class, Long::valueOf),
            new TextType("float", Float.class, Float::valueOf),
            new TextType("double", Double.class, Double::valueOf),
            new TextType("uuid", UUID.class, UUID::fromString),
            new TextType("object", JsonObject.class, JsonObject::new),
            new TextType("array", JsonArray.class, JsonArray::new));

    Buffer encode(Object value) {
        for (TextType type : TEXT_TYPES) {
            if (type.javaClass() == value.getClass()) {
                String text = value.toString();
                // UTF-8 cannot hold an unpaired surrogate, but serialization can.
                if (StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
                    return Buffer.buffer(type.name() + ":" + text);
                }
            }
        }
        if (value instanceof byte[] bytes) {
            return Buffer.buffer("bytes:").appendBytes(bytes);
        }
        if (value instanceof Buffer buffer) {
            return Buffer.buffer("buffer:").appendBuffer(buffer);
        }
        Buffer encoded = value instanceof ClusterSerializable own
                ? Buffer.buffer("cluster:").appendBuffer(serializer.writeClusterObject(own))
                : Buffer.buffer("java:").appendBuffer(serializer.writeJavaObject(value));
        // An object that the filter rejects must fail its writer, not every later reader.
        decode(encoded);
        return encoded;
    }

    Object decode(Buffer encoded) {
        for (int at = 0; at < encoded.length(); at++) {
            if (encoded.getByte(at) == ':') {
                return decode(encoded.getString(0, at), encoded.getBuffer(at + 1, encoded.length()));
            }
        }
        throw unknownFormat();
    }

    private Object decode(String name, Buffer content) {
        return switch (name) {
            case "bytes" -> content.getBytes();
            case "buffer" -> content;
            case "cluster" -> serializer.readClusterObject(content);
            case "java" -> serializer.readJavaObject(content);
            default ->
                TEXT_TYPES.stream()
                        .filter(type -> type.name().equals(name))
                        .findFirst()
                        .orElseThrow(EntryCodec::unknownFormat)
                        .parser()
                        .apply(content.toString());
        };
    }

    /** Compares with a copy, because the caller may change its object. Classes without equals() compare as bytes. */
    Predicate<Object> equalTo(Object expected) {
        Object copy = decode(encode(expected));
        return found -> found != null && (copy.equals(found) || encode(copy).equals(encode(found)));
    }

    String encodeKey(Object key) {
        // The decimal text of these numbers differs between Java versions.
        if (key instanceof Double number) {
            return "double:" + Double.toHexString(number);
        }
        if (key instanceof Float number) {
            return "float:" + Float.toHexString(number);
        }
        Buffer encoded = encode(key);
        if (key.getClass() == JsonObject.class || key.getClass() == JsonArray.class) {
            encoded = encode(canonicalJson(decode(encoded)));
        }
        String text = encoded.toString();
        boolean printable = text.chars().noneMatch(Character::isISOControl)
                && Buffer.buffer(text).equals(encoded);
        return printable ? text : BINARY_KEY + Base64.getUrlEncoder().encodeToString(encoded.getBytes());
    }

    Object decodeKey(String key) {
        return decode(
                key.startsWith(BINARY_KEY)
                        ? Buffer.buffer(Base64.getUrlDecoder().decode(key.substring(1)))
                        : Buffer.buffer(key));
    }

    /** Equal JSON can differ in the order of its fields and in the form of its numbers. */
    private static Object canonicalJson(Object json) {
        return switch (json) {
            case JsonObject object -> {
                Map<String, Object> sorted = new TreeMap<>();
                object.forEach(field -> sorted.put(field.getKey(), canonicalJson(field.getValue())));
                yield new JsonObject(sorted);
            }
            case JsonArray array ->
                new JsonArray(array.stream().map(EntryCodec::canonicalJson).toList());
            case Double number when number % 1 == 0 -> new BigDecimal(number).toBigInteger();
            case null, default -> json;
        };
    }

    private static IllegalArgumentException unknownFormat() {
        return new IllegalArgumentException(
                "A map entry has an unknown format. Nothing was changed. Keep other programs out of the map's prefix.");
    }

    private record TextType(String name, Class<?> javaClass, Function<String, Object> parser) {}
}
