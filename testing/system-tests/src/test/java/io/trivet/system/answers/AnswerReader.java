package io.trivet.system.answers;

import static io.trivet.system.answers.AnswerFields.objects;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.backup.format.BackupEntry;
import io.trivet.client.TrivetClientOptions;
import io.trivet.simulation.answer.AnswerCheck;
import io.trivet.simulation.answer.Selection;
import io.trivet.simulation.answer.ShownEntry;
import io.trivet.simulation.answer.ShownPage;
import io.trivet.simulation.answer.TrueState;
import io.trivet.system.backup.ShellRun;
import io.trivet.system.chaos.BackupTaker;
import io.trivet.system.cluster.TestHttpClient.Answer;
import io.trivet.system.cluster.TestHttpClient.Request;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Sends the reads that neither wait nor stream, and passes their answers to the checker. */
record AnswerReader(AnswerClient client, AnswerCheck check) {
    /** Returns the entries, or empty if the walk has not reached the last page. */
    Optional<List<ShownEntry>> walk(ListTarget first, int limit, int maxPages) {
        List<ShownEntry> entries = new ArrayList<>();
        List<ListTarget> queries = new ArrayList<>(List.of(first));
        for (int i = 0; i < Math.min(maxPages, queries.size()); i++) {
            ListTarget query = queries.get(i);
            Request get = Request.get("/v1/kv" + query.parameters() + "&limit=" + limit);
            Optional<ShownPage> found = client.ask(query.kind(), get, (request, answer) -> {
                ShownPage page = query.read(answer, limit);
                check.addPage(request, page);
                entries.addAll(page.entries());
                if (page.hasNext()) {
                    String token = new JsonObject(answer.content()).getString("next");
                    queries.add(first.with("after", token, first.selection().after(page.lastName())));
                }
                return page;
            });
            if (found.filter(page -> !page.hasNext()).isPresent()) {
                return Optional.of(entries);
            }
        }
        return Optional.empty();
    }

    void snapshot(ListTarget query) {
        Request get = Request.get("/v1/kv" + query.parameters() + "&consistency=snapshot");
        client.ask("snapshot", get, (request, answer) -> addSnapshot(request, query.read(answer, Integer.MAX_VALUE)));
    }

    private ShownPage addSnapshot(AnswerCheck.Request request, ShownPage page) {
        check.addSnapshot(request, page);
        return page;
    }

    void count(ListTarget query) {
        client.ask("count", Request.get("/v1/count" + query.parameters()), (request, answer) -> {
            JsonObject json = AnswerFields.body(answer, "count", "bytes", "next");
            // A slow count stops early. Its token is one byte, and then the last key that it has counted.
            Selection counted = Optional.ofNullable(json.getString("next"))
                    .map(token -> new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8))
                    .map(token -> query.selection().where(key -> key.compareTo(token.substring(1)) <= 0))
                    .orElse(query.selection());
            check.addTotal(request, counted, state -> 1, json.getLong("count"));
            check.addTotal(request, counted, AnswerReader::bytesOf, json.getLong("bytes"));
            return json;
        });
    }

    private static long bytesOf(TrueState state) {
        return ((String) state.fields().get("Key")).length()
                + (long) state.fields().get("size");
    }

    void locks(String prefix) {
        Set<String> fields = Set.of("lease_id", "owner", "fencing_number", "permit", "expires_at", "waiters");
        client.ask("locks", Request.get("/v1/locks?prefix=" + prefix), (request, answer) -> {
            List<ShownEntry> locks = new ArrayList<>();
            objects(AnswerFields.body(answer, "locks").getJsonArray("locks")).forEach(lock -> {
                JsonArray holders = (JsonArray) lock.getValue("holders");
                assertEquals(1, holders.size(), "the holders");
                lock.remove("holders");
                locks.add(AnswerFields.entry(prefix + lock.remove("name"), lock.mergeIn(holders.getJsonObject(0))));
            });
            check.addPage(request, ShownPage.whole(Selection.of(prefix), fields, locks));
            return locks;
        });
    }

    void consulKeys(String prefix, boolean withFolders) {
        Selection selection = withFolders ? Selection.of(prefix).withDelimiter("/") : Selection.of(prefix);
        String path = "/v1/kv/" + prefix + (withFolders ? "?keys&separator=/" : "?keys");
        client.askConsul("Consul's keys", path, (request, answer) -> {
            List<String> names = AnswerFields.names(consulArray(answer)).toList();
            assertEquals(names.stream().sorted().toList(), names, "the order");
            List<ShownEntry> entries = names.stream()
                    .map(name ->
                            name.endsWith("/") ? ShownEntry.folder(name) : AnswerFields.entry(name, JsonObject.of()))
                    .toList();
            check.addPage(request, ShownPage.whole(selection, Set.of(), entries));
            return entries;
        });
    }

    void consulRecurse(String prefix) {
        String path = "/v1/kv/" + prefix + "?recurse";
        client.askConsul("Consul's recurse", path, (request, answer) -> addConsulEntries(prefix, request, answer));
    }

    /** Passes the answer of {@code recurse} to the checker. */
    ShownPage addConsulEntries(String prefix, AnswerCheck.Request request, Answer answer) {
        Set<String> fields = Set.of("Key", "Value", "Flags", "LockIndex", "CreateIndex", "ModifyIndex");
        List<ShownEntry> entries = objects(consulArray(answer))
                .map(json -> AnswerFields.entry(json.getString("Key"), json))
                .toList();
        return addSnapshot(request, ShownPage.whole(Selection.of(prefix), fields, entries));
    }

    private static JsonArray consulArray(Answer answer) {
        JsonArray array = answer.content().isEmpty() ? JsonArray.of() : new JsonArray(answer.content());
        assertEquals(array.isEmpty() ? 404 : 200, answer.status());
        return array;
    }

    void backup(BackupTaker backups, String prefix) {
        client.ask("backup", prefix, () -> backups.take(prefix), (request, saved) -> {
            // The format promises no order.
            List<ShownEntry> entries = saved.stream()
                    .sorted(Comparator.comparing(BackupEntry::key))
                    .map(each -> AnswerFields.entry(
                            each.key(),
                            AnswerFields.of(
                                    each.version(), each.type(), each.value(), Optional.ofNullable(each.expiresAt()))))
                    .toList();
            Set<String> fields = Set.of("version", "type", "value", "expires_at");
            return addSnapshot(request, ShownPage.whole(Selection.of(prefix), fields, entries));
        });
    }

    /** @param prefix has no key that expires, because an export leaves those out */
    void export(String prefix) {
        client.ask("export", prefix, () -> runExport(prefix), (request, text) -> {
            List<ShownEntry> entries = objects(new JsonArray(text))
                    .map(json -> json.put("value", Map.of("text", json.remove("text"))))
                    .map(json -> AnswerFields.entry(prefix + json.remove("key"), json))
                    .toList();
            return addSnapshot(request, ShownPage.whole(Selection.of(prefix), Set.of("type", "value"), entries));
        });
    }

    /** The exit code 5 means "not done". */
    private Optional<String> runExport(String prefix) {
        TrivetClientOptions options = client.options.clientOptions(client.cluster.nodes());
        Map<String, String> environment =
                new HashMap<>(Map.of("TRIVET_URL", AnswerClient.pick(options.getAddresses())));
        Optional.ofNullable(options.getToken()).ifPresent(token -> environment.put("TRIVET_TOKEN", token));
        Optional.ofNullable(options.getCaPath()).ifPresent(file -> environment.put("TRIVET_CACERT", file));
        try {
            String script =
                    "trivet export " + prefix + " || case $? in 3) echo [] ;; 5) echo failed ;; *) exit 1 ;; esac";
            String output = new ShellRun(script, client.options.files(), environment).output();
            return Optional.of(output).filter(text -> !text.equals("failed\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
