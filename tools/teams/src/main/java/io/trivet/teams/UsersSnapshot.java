package io.trivet.teams;

import io.trivet.api.NotDoneException;
import io.trivet.auth.ClusterUsers;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UsersJson;
import io.trivet.client.TrivetAdmin;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The users that a cluster stores, and those in the users file of one of its nodes. */
public record UsersSnapshot(long version, ClusterUsers cluster, List<UserEntry> file) {
    private static final int ATTEMPTS = 20;
    private static final long PAUSE_MILLIS = 150;

    public static UsersSnapshot of(JsonObject response) {
        String file = response.getJsonObject("file").encode();
        return new UsersSnapshot(
                response.getLong("version"),
                UsersJson.parseCluster(response.getJsonObject("cluster").encode()),
                UsersJson.parse(Path.of("USERS_FILE"), file).entries());
    }

    /** A cluster without authentication refuses the request, and counts as having no users. */
    public static UsersSnapshot read(TrivetAdmin admin) {
        try {
            return of(admin.users().await());
        } catch (NotDoneException failure) {
            if (!failure.type().equals("command-refused")) {
                throw failure;
            }
            return new UsersSnapshot(0, ClusterUsers.NONE, List.of());
        }
    }

    /** Replaces the users of a cluster. After a concurrent change, it reads them again. */
    public static void update(Vertx vertx, TrivetAdmin admin, Function<UsersSnapshot, ClusterUsers> change) {
        for (int attempt = 1; ; attempt++) {
            UsersSnapshot now = of(admin.users().await());
            try {
                admin.replaceUsers(UsersJson.toJson(change.apply(now)), now.version)
                        .await();
                return;
            } catch (NotDoneException failure) {
                if (attempt == ATTEMPTS || !failure.type().equals("command-outdated")) {
                    throw failure;
                }
            }
            vertx.timer(PAUSE_MILLIS).await();
        }
    }

    public List<UserEntry> accepted() {
        return cluster.applyTo(file);
    }

    /** Returns one line for everything that the others would store, and for all that their storing would end. */
    public List<String> describeReplacement(ClusterUsers others) {
        List<String> lines = new ArrayList<>();
        for (UserEntry user : others.entries()) {
            lines.add("store user " + user.name() + ": " + TeamsDiff.describe(new TeamsEntry.OfUser(user).toJson()));
            // A forger could find a token with the same short id as a real token.
            user.tokens()
                    .forEach(token -> lines.add("  with the token "
                            + HexFormat.of().formatHex(token.sha256().array()) + " until " + token.expires()));
        }
        others.removed().forEach(name -> lines.add("refuse the name " + name));
        Map<String, UserEntry> before = ClusterUsers.byName(accepted());
        Map<String, UserEntry> after = ClusterUsers.byName(others.applyTo(file));
        after.values().stream()
                .filter(user -> !others.entries().contains(user) && !user.equals(before.get(user.name())))
                .forEach(user -> lines.add("accept user " + user.name() + " again as the nodes' users file has it"));
        before.forEach((name, old) -> {
            if (!after.containsKey(name)) {
                lines.add("remove user " + name);
            }
            old.tokens().stream()
                    .filter(token -> !after.containsKey(name)
                            || !after.get(name).tokens().contains(token))
                    .forEach(token -> lines.add("end the token " + token.id() + " of " + name + " for good"));
        });
        return lines;
    }
}
