package io.trivet.client.impl;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.stream.Stream;

/** Reads the users in the answer of {@code GET /v1/whoami}. A person in several groups has several. */
public final class CallerUsers {
    private CallerUsers() {}

    /** A node of version 1 has no list, and describes its only user at the top level. */
    public static Stream<JsonObject> of(JsonObject whoami) {
        return whoami.getJsonArray("users", JsonArray.of(whoami)).stream().map(JsonObject.class::cast);
    }
}
