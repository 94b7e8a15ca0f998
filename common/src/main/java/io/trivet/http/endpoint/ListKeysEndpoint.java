package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.http.backend.KeyListing;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Route;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.ListParameters;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * {@code GET /v1/kv}: keys in byte order, a page at a time. Each key is as its leader has it when it is asked; pages,
 * and the keys of one page, are no snapshot.
 */
public final class ListKeysEndpoint implements Route.Endpoint {
    private final KeyValueService data;
    private final KeyListing listing;

    public ListKeysEndpoint(KeyValueService data, KeyListing listing) {
        this.data = data;
        this.listing = listing;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        Bytes prefix = Bytes.utf8(call.query().get("prefix").orElse(""));
        ListParameters terms = ListParameters.of(call.query(), 100, 1_000);
        int bytes = data.settings().sizes().page();
        KeyListing.Query query = terms.query(prefix, bytes, data.timeoutMillis(call));
        return data.list(listing, query).map(page -> answer(page, bytes));
    }

    private static ApiResponse answer(KeyListing.Page page, int mostBytes) {
        List<KeyListing.Item> items = ListParameters.truncate(mostBytes, page.items());
        JsonArray keys = new JsonArray();
        items.forEach(item -> keys.add(ItemJson.of(item)));
        JsonObject answer = new JsonObject().put("keys", keys);
        boolean more = page.more() || items.size() < page.items().size();
        if (more && !items.isEmpty()) {
            answer.put(
                    "next",
                    ListParameters.encodeToken(items.get(items.size() - 1).key()));
        }
        return ApiResponse.json(200, answer);
    }
}
