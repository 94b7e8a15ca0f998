package io.trivet.http.history;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.history.HistoryEntry;
import io.trivet.core.history.HistoryRule;
import io.trivet.core.history.VersionList;
import io.trivet.core.undo.KeyUndo;
import io.trivet.http.service.ResultJson;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Encodes rules, histories and the steps of an undo. */
final class HistoryJson {
    private HistoryJson() {}

    static JsonObject ofRule(HistoryRule rule, long now) {
        return new JsonObject()
                .put("prefix", rule.prefix().text())
                .put("versions", rule.versions())
                .put("for_ms", rule.ageMillis())
                .put("since", ResultJson.instant(rule.earliest(now)));
    }

    static JsonObject ofHistory(Bytes key, VersionList history, long now) {
        JsonArray versions = new JsonArray();
        for (int i = history.entries().size() - 1; i >= 0; i--) {
            HistoryEntry entry = history.entries().get(i);
            if (entry.kind() != HistoryEntry.Kind.EARLIER || entry.state().isPresent()) {
                versions.add(ofVersion(entry, history.isTouch(i)));
            }
        }
        long oldest = history.isTruncated() ? history.entries().get(0).time() : 0;
        long completeSince = Math.max(oldest, history.rule().earliest(now));
        return new JsonObject()
                .put("key", key.text())
                .put("rule", ofRule(history.rule(), now))
                .put("complete_since", ResultJson.instant(completeSince))
                .put("truncated", history.isTruncated())
                .put("versions", versions);
    }

    private static JsonObject ofVersion(HistoryEntry entry, boolean isTouch) {
        JsonObject json = withUser(entry)
                .put("change", isTouch ? "touch" : entry.kind().name().toLowerCase(Locale.ROOT))
                .put("time", ResultJson.instant(entry.time()));
        transactionOf(entry).ifPresent(transaction -> json.put("transaction", transaction));
        Optional<Bytes> value =
                entry.lacksValue() ? Optional.empty() : entry.state().content().value();
        return ResultJson.putKey(json, KeyMetadata.of(entry.state(), entry.size()), value);
    }

    static JsonObject ofStep(Bytes key, KeyUndo undo, long now) {
        KeyUndo.Verdict verdict = undo.verdict(now);
        HistoryEntry present = undo.present();
        JsonArray transactions = new JsonArray();
        undo.undone().forEach(entry -> transactionOf(entry).ifPresent(transactions::add));
        JsonObject json = withUser(present)
                .put("key", key.text())
                .put("action", verdict.action)
                .put("changed_at", ResultJson.instant(present.time()))
                .put("transactions", transactions);
        if (!verdict.reason.isEmpty()) {
            json.put("reason", verdict.reason);
        }
        if (undo.timeUnclear()) {
            json.put("time_unclear", true);
        }
        if (present.state().expiresAt() != KeyState.NEVER) {
            json.put("expires_at", ResultJson.instant(present.state().expiresAt()));
        }
        json.put("from", present.state().fencingNumber()).put("to", Operation.Action.Revert.TO_ABSENT);
        if (verdict == KeyUndo.Verdict.RESTORE || verdict == KeyUndo.Verdict.REVIVE) {
            HistoryEntry target = undo.target().orElseThrow();
            json.put("to", target.state().fencingNumber()).put("size", target.size());
        } else if (!verdict.action.equals(KeyUndo.Verdict.DELETE.action)) {
            // A script that sends every step must not delete the keys that it should leave alone.
            json.put("to", present.state().fencingNumber());
        }
        return present.size() > HistoryEntry.MAX_VALUE_BYTES ? json.put("loses_value", true) : json;
    }

    static boolean isSkipped(JsonObject step) {
        return Set.of("skip", "unknown").contains(step.getString("action"));
    }

    private static JsonObject withUser(HistoryEntry entry) {
        String user = entry.author().user();
        return user.isEmpty() ? new JsonObject() : JsonObject.of("user", user);
    }

    private static Optional<JsonObject> transactionOf(HistoryEntry entry) {
        return entry.transaction()
                .map(id -> JsonObject.of(
                        "id", id.toString(), "writes", entry.author().transactionWrites()));
    }
}
