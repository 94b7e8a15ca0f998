package io.trivet.benchmark.tools;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Texts as the JSON APIs of etcd and Consul carry them. */
public final class Base64Text {
    private Base64Text() {}

    public static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    public static String decoded(String text) {
        return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
    }
}
