package io.trivet.auth;

import io.trivet.core.data.Bytes;
import java.util.List;

/** The keys that start with any of some prefixes. The empty prefix covers all keys. */
public record KeyPrefixes(List<Bytes> prefixes) {
    public static final KeyPrefixes NONE = of(List.of());
    public static final KeyPrefixes ALL = of(List.of(""));

    public KeyPrefixes {
        prefixes = List.copyOf(prefixes);
    }

    public static KeyPrefixes of(List<String> texts) {
        return new KeyPrefixes(texts.stream().map(Bytes::utf8).toList());
    }

    /** If a key is covered, so are all keys that start with it. The same check therefore serves lists and watches. */
    public boolean covers(Bytes key) {
        for (Bytes prefix : prefixes) {
            if (key.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    public List<String> texts() {
        return prefixes.stream().map(Bytes::text).toList();
    }
}
