package io.trivet.worker.store;

import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;

/** How many bytes a row is, about. */
final class Weights {
    /** Its numbers, and what it remembers of one operation or two. */
    private static final int ROW_OVERHEAD_BYTES = 150;

    private Weights() {}

    static long estimateBytes(Row.Entry entry) {
        int value = entry.row().state().content() instanceof KeyState.Content.Value content
                ? content.bytes().length()
                : 0;
        return ROW_OVERHEAD_BYTES + entry.key().length() + value;
    }
}
