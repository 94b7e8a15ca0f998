package io.trivet.system.rest;

import io.trivet.auth.StoredToken;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;
import java.util.stream.Stream;

/** The users of the cluster. Most loads come from one user, because nodes admit less work while several are active. */
enum LoadUser {
    OPERATOR,
    ADS,
    SHOP;

    String token() {
        return "token-of-the-user-" + name();
    }

    /** Creates the users file if necessary, and keeps its other users. */
    static void addAllTo(Path file) throws IOException {
        JsonObject content = new JsonObject(Files.exists(file) ? Files.readString(file) : "{}");
        JsonArray users = content.getJsonArray("users", new JsonArray());
        Stream.of(values()).map(LoadUser::toJson).forEach(users::add);
        Files.writeString(file, content.put("users", users).encode());
    }

    private JsonObject toJson() {
        String hash = HexFormat.of().formatHex(StoredToken.hash(token()).array());
        return new JsonObject()
                .put("name", name().toLowerCase(Locale.ROOT))
                .put("role", this == OPERATOR ? "operator" : "client")
                .put("read", JsonArray.of(""))
                .put("write", JsonArray.of(""))
                .put("tokens", JsonArray.of(JsonObject.of("sha256", hash, "expires", "2100-01-01T00:00:00Z")));
    }
}
