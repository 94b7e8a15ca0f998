package io.trivet.teams;

import io.trivet.auth.UserEntry;
import io.trivet.client.TrivetAdmin;
import io.trivet.teams.TeamsEntry.OfHistory;
import io.trivet.teams.TeamsEntry.OfQuota;
import io.trivet.teams.TeamsEntry.OfUser;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** The users, quotas and history rules of a file, a backup or a cluster. */
public record Teams(List<TeamsEntry> entries) {
    public static final Teams NONE = new Teams(List.of());

    /** Needs an operator or the role backup, with all keys. Leaves out the users of the nodes' users file. */
    public static Teams read(TrivetAdmin admin) {
        return read(admin, UsersSnapshot.read(admin));
    }

    static Teams read(TrivetAdmin admin, UsersSnapshot users) {
        List<TeamsEntry> entries = new ArrayList<>();
        users.cluster().entries().forEach(user -> entries.add(new OfUser(user)));
        objects(admin.quotas().await(), "quotas")
                .map(json -> new OfQuota(json.getString("prefix"), json.getLong("max_bytes"), json.getLong("max_keys")))
                .forEach(entries::add);
        objects(admin.historyRules().await(), "rules")
                .map(json ->
                        new OfHistory(json.getString("prefix"), json.getInteger("versions"), json.getLong("for_ms")))
                .forEach(entries::add);
        return new Teams(entries);
    }

    private static Stream<JsonObject> objects(JsonObject response, String field) {
        return response.getJsonArray(field).stream().map(JsonObject.class::cast);
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    public <T extends TeamsEntry> List<T> all(Class<T> type) {
        return entries.stream().filter(type::isInstance).map(type::cast).toList();
    }

    public List<UserEntry> users() {
        return all(OfUser.class).stream().map(OfUser::user).toList();
    }

    public List<String> labels() {
        return entries.stream().map(TeamsEntry::label).toList();
    }

    public Teams only(Predicate<TeamsEntry> condition) {
        return new Teams(entries.stream().filter(condition).toList());
    }

    /** Returns the entries whose names and prefixes the others lack. */
    public Teams missingIn(Teams others) {
        Set<String> labels = new HashSet<>(others.labels());
        return only(entry -> !labels.contains(entry.label()));
    }

    /** Appends the entries of the others whose names and prefixes are new. */
    public Teams plus(Teams others) {
        return new Teams(Stream.concat(entries.stream(), others.missingIn(this).entries.stream())
                .toList());
    }

    static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    public JsonObject toJson() {
        return JsonObject.of(
                "users", toJson(OfUser.class), "quotas", toJson(OfQuota.class), "history", toJson(OfHistory.class));
    }

    private List<JsonObject> toJson(Class<? extends TeamsEntry> type) {
        return all(type).stream().map(TeamsEntry::toJson).toList();
    }

    public String toYaml() {
        DumperOptions options = new DumperOptions();
        options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
        options.setSplitLines(false);
        // Decoding turns nested JsonObjects into plain maps.
        return new Yaml(options).dump(new JsonObject(toJson().encode()).getMap());
    }
}
