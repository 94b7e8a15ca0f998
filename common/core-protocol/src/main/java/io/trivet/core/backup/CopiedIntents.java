package io.trivet.core.backup;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Intent;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Row;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The intents that a backup has seen last on its keys. They complete the transactions that were committed at the
 * backup's moment, but not yet applied everywhere (rule back-up-committed-intents). An anchor is applied last, so no
 * such commit is missing (rule apply-anchor-last).
 */
final class CopiedIntents {
    private final Map<Bytes, Copied> byKey = new TreeMap<>();

    private record Copied(int partition, Intent intent) {}

    void update(int partition, BackupResponse changes) {
        changes.values().forEach(item -> byKey.remove(item.key()));
        changes.deleted().forEach(byKey::remove);
        changes.intents().forEach((key, intent) -> byKey.put(key, new Copied(partition, intent)));
    }

    void discard(int partition) {
        byKey.values().removeIf(copied -> copied.partition == partition);
    }

    /** Call this when the copy is complete. All other intents are left out, as if their gateways had died. */
    void applyCommitted(Bytes prefix, BackupSink sink) {
        Set<Intent.Name> committed = new HashSet<>();
        byKey.values().forEach(copied -> committed.addAll(copied.intent.committed()));
        byKey.forEach((key, copied) -> {
            Intent intent = copied.intent;
            boolean applies = intent.isCommitted() || committed.contains(new Intent.Name(key, intent.stamp()));
            if (applies && key.startsWith(prefix) && intent.next().isPresent()) {
                Optional<ListedKey> value =
                        ListedKey.of(key, new Row(intent.stamp(), intent.next().get()), true);
                sink.updated(copied.partition, value.stream().toList(), value.isEmpty() ? List.of(key) : List.of());
            }
        });
    }
}
