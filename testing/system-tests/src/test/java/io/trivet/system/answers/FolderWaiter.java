package io.trivet.system.answers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.trivet.simulation.answer.AnswerCheck;
import io.trivet.simulation.answer.ShownEntry;
import io.trivet.simulation.answer.ShownPage;
import io.trivet.simulation.answer.WatchMirror;
import io.trivet.system.cluster.TestHttpClient.Request;
import io.vertx.core.http.HttpMethod;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Keeps a copy of a folder with waiting snapshots or with Consul's blocking queries, each at a random node. */
final class FolderWaiter {
    /** A touch changes the other fields, but not the ETag of a snapshot. */
    private static final Set<String> UNTOUCHED = Set.of("etag", "size", "type", "value");

    final WatchMirror mirror;
    private final AnswerClient client;
    private final ListTarget query;
    private Optional<ShownPage> known = Optional.empty();
    private String etag = "\"none\"";
    private long index;

    FolderWaiter(AnswerClient client, ListTarget query) {
        this.client = client;
        this.query = query;
        mirror = new WatchMirror(client.check, query.selection());
    }

    void awaitSnapshot(String wait) {
        String path = "/v1/kv" + query.parameters() + "&consistency=snapshot&wait=" + wait;
        Request get = new Request(HttpMethod.GET, path, Map.of("If-None-Match", etag), "");
        client.ask("waiting snapshot", get, (request, answer) -> {
            assertEquals(answer.status() == 304, answer.etag().orElseThrow().equals(etag), "whether it is unchanged");
            if (answer.status() == 304) {
                AnswerCheck.Request unchanged = new AnswerCheck.Request("304", request.from(), request.until(), path);
                client.check.addSnapshot(unchanged, known.orElseThrow());
                return answer;
            }
            ShownPage page = query.read(answer, Integer.MAX_VALUE);
            client.check.addSnapshot(request, page);
            ShownPage copy = withoutTouchedFields(page);
            assertNotEquals(known, Optional.of(copy), "the same keys have two ETags");
            known = Optional.of(copy);
            etag = answer.etag().orElseThrow();
            return keep(copy);
        });
    }

    private static ShownPage withoutTouchedFields(ShownPage page) {
        List<ShownEntry> entries = page.entries().stream()
                .map(entry -> new ShownEntry(entry.type(), entry.name(), new HashMap<>(entry.fields())))
                .toList();
        entries.forEach(entry -> entry.fields().keySet().retainAll(UNTOUCHED));
        Set<String> fields = new HashSet<>(page.fields());
        fields.retainAll(UNTOUCHED);
        return ShownPage.whole(page.selection(), fields, entries);
    }

    void awaitConsul() {
        String prefix = query.selection().prefix();
        String path = "/v1/kv/" + prefix + "?recurse&wait=30s&index=" + index;
        client.askConsul("Consul's blocking query", path, (request, answer) -> {
            index = answer.version().orElseThrow();
            return keep(new AnswerReader(client, client.check).addConsulEntries(prefix, request, answer));
        });
    }

    private ShownPage keep(ShownPage page) {
        mirror.onListStarted();
        mirror.onListed(page.entries(), page.fields());
        return page;
    }
}
