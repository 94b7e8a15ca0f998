package io.trivet.system.support;

import io.trivet.api.KeyPage;
import io.trivet.api.KeyValue;
import io.trivet.api.ListOptions;
import io.trivet.client.TrivetClient;
import java.util.function.Consumer;

/** Lists all keys of a prefix with their values, one page at a time. */
public final class PrefixPages {
    private PrefixPages() {}

    public static void forEach(TrivetClient client, String prefix, Consumer<KeyValue> action) {
        ListOptions options = new ListOptions().setLimit(1_000);
        do {
            KeyPage page = client.list(prefix, options).await();
            page.entries().forEach(action);
            options.setAfter(page.next().orElse(null));
        } while (options.getAfter() != null);
    }
}
