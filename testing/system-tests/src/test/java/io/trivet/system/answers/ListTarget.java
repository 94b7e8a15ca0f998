package io.trivet.system.answers;

import static io.trivet.system.answers.AnswerClient.oneIn;
import static io.trivet.system.answers.AnswerClient.pick;
import static io.trivet.system.answers.AnswerFields.names;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.simulation.answer.Selection;
import io.trivet.simulation.answer.ShownEntry;
import io.trivet.simulation.answer.ShownPage;
import io.trivet.system.cluster.TestHttpClient.Answer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The parameters of a list, and what they mean to the checker.
 *
 * @param kind names the parameter that was added last
 */
record ListTarget(String kind, String parameters, Selection selection, Set<String> fields) {
    static ListTarget of(String prefix) {
        return new ListTarget("list", "?prefix=" + prefix, Selection.of(prefix), AnswerFields.METADATA);
    }

    ListTarget withValues() {
        return new ListTarget("values", parameters + "&values=true", selection, AnswerFields.WITH_VALUE);
    }

    ListTarget withFolders() {
        return with("delimiter", "/", selection.withDelimiter("/"));
    }

    ListTarget with(String name, Object value, Selection selected) {
        return new ListTarget(name, parameters + "&" + name + "=" + value, selected, fields);
    }

    /** Adds a start, an end, both or neither. */
    ListTarget withRandomRange(List<String> keys) {
        List<String> bounds = Stream.of(pick(keys), pick(keys)).sorted().toList();
        ListTarget query = oneIn(3) ? with("start", bounds.getFirst(), selection.from(bounds.getFirst())) : this;
        return oneIn(3) ? query.with("end", bounds.getLast(), query.selection.below(bounds.getLast())) : query;
    }

    ListTarget withRandomForm() {
        ListTarget query = oneIn(3) ? with("reverse", true, selection.reversed()) : this;
        return oneIn(3) ? query.withFolders() : query;
    }

    ShownPage read(Answer answer, int limit) {
        JsonObject json = AnswerFields.body(answer, "keys", "folders", "deleted", "history_bytes", "next");
        List<ShownEntry> entries = new ArrayList<>(AnswerFields.entries(json.getJsonArray("keys")));
        names(json.getJsonArray("folders", JsonArray.of()))
                .map(ShownEntry::folder)
                .forEach(entries::add);
        names(json.getJsonArray("deleted", JsonArray.of()))
                .forEach(key -> entries.add(new ShownEntry(ShownEntry.Type.DELETED, key, Map.of())));
        // Only the nodes know how they encode a history, so its size cannot be checked.
        assertTrue(selection.withDeleted() || !json.containsKey("history_bytes"), "histories were not asked for");
        assertTrue(limit < Integer.MAX_VALUE || !json.containsKey("next"), "a snapshot has no pages");
        return new ShownPage(selection, limit, fields, entries, json.containsKey("next"));
    }
}
