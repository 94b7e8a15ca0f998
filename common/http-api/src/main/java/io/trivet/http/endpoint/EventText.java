package io.trivet.http.endpoint;

import io.vertx.core.buffer.Buffer;
import java.util.List;

/** The bytes of one watch event. Each change is a part of its own, which the events of different prefixes share. */
final class EventText {
    private final List<Buffer> parts;
    private final int length;

    EventText(List<Buffer> parts) {
        this.parts = parts;
        this.length = parts.stream().mapToInt(Buffer::length).sum();
    }

    static EventText of(String text) {
        return new EventText(List.of(Buffer.buffer(text)));
    }

    List<Buffer> parts() {
        return parts;
    }

    int length() {
        return length;
    }

    /** Appends the bytes from the index {@code from} up to, but not including, the index {@code to}. */
    void appendTo(Buffer target, int from, int to) {
        int partStart = 0;
        for (int i = 0; partStart < to; i++) {
            Buffer part = parts.get(i);
            int first = Math.max(0, from - partStart);
            int end = Math.min(part.length(), to - partStart);
            if (first < end) {
                target.appendBuffer(part, first, end - first);
            }
            partStart += part.length();
        }
    }
}
