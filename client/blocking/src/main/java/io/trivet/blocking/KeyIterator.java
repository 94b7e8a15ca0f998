package io.trivet.blocking;

import io.trivet.api.KeyPage;
import io.trivet.api.KeyValue;
import io.trivet.api.ListOptions;
import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** Reads a list page by page. After a failure, another call tries the same page again. */
final class KeyIterator implements Iterator<KeyValue> {
    private final KeyCalls calls;
    private final String prefix;
    private final ListOptions options;
    private Iterator<KeyValue> page = Collections.emptyIterator();
    private boolean hasMorePages = true;

    KeyIterator(KeyCalls calls, String prefix, ListOptions options) {
        this.calls = calls;
        this.prefix = prefix;
        this.options = options;
    }

    @Override
    public boolean hasNext() {
        while (!page.hasNext() && hasMorePages) {
            KeyPage next = calls.page(prefix, options).await();
            page = next.entries().iterator();
            hasMorePages = next.next().isPresent();
            options.setAfter(next.next().orElse(null));
        }
        return page.hasNext();
    }

    @Override
    public KeyValue next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return page.next();
    }
}
