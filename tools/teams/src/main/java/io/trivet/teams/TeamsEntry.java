package io.trivet.teams;

import io.trivet.api.impl.DurationText;
import io.trivet.api.impl.SizeText;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UsersJson;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** A user, a quota or a history rule. */
public sealed interface TeamsEntry {
    /** Identifies the entry, as in "quota shop/". */
    String label();

    /** Returns the entry as the file has it. The name or the prefix comes first. */
    JsonObject toJson();

    /** A user without its tokens. */
    record OfUser(UserEntry user) implements TeamsEntry {
        public OfUser {
            user = user.withTokens(List.of());
        }

        @Override
        public String label() {
            return "user " + user.name();
        }

        @Override
        public JsonObject toJson() {
            JsonObject json = UsersJson.toJson(user);
            json.remove("tokens");
            return json;
        }
    }

    /** A limit that is null does not apply. */
    record OfQuota(String prefix, Long bytes, Long keys) implements TeamsEntry {
        @Override
        public String label() {
            return "quota " + prefix;
        }

        @Override
        public JsonObject toJson() {
            JsonObject json = JsonObject.of("prefix", prefix);
            if (bytes != null) {
                json.put("size", SizeText.formatExactly(bytes));
            }
            return keys == null ? json : json.put("keys", keys);
        }
    }

    record OfHistory(String prefix, int versions, long ageMillis) implements TeamsEntry {
        @Override
        public String label() {
            return "history rule " + prefix;
        }

        @Override
        public JsonObject toJson() {
            return JsonObject.of("prefix", prefix, "versions", versions, "for", DurationText.format(ageMillis));
        }
    }
}
