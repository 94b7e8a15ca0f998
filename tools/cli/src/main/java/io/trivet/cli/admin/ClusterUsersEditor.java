package io.trivet.cli.admin;

import io.trivet.api.NotDoneException;
import io.trivet.auth.ClusterUsers;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UsersEditor;
import io.trivet.auth.UsersJson;
import io.trivet.client.TrivetAdmin;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Changes the users of a running cluster. After a concurrent change, it reads them again. */
record ClusterUsersEditor(Vertx vertx, TrivetAdmin admin) implements UsersEditor {
    private static final int ATTEMPTS = 20;
    private static final long PAUSE_MILLIS = 150;

    @Override
    public List<UserEntry> read() {
        return accepted(admin.users().await());
    }

    @Override
    public void edit(String name, UnaryOperator<Optional<UserEntry>> change) {
        for (int attempt = 1; ; attempt++) {
            JsonObject current = admin.users().await();
            UserEntry old = ClusterUsers.byName(accepted(current)).get(name);
            if (old != null && old.emergency()) {
                throw new IllegalArgumentException(
                        name + " is an emergency operator; change the users file with --file");
            }
            String stored = current.getJsonObject("cluster").encode();
            ClusterUsers changed = UsersJson.parseCluster(stored).with(name, change.apply(Optional.ofNullable(old)));
            try {
                admin.replaceUsers(UsersJson.toJson(changed), current.getLong("version"))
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

    private static List<UserEntry> accepted(JsonObject users) {
        String file = users.getJsonObject("file").encode();
        return UsersJson.parseCluster(users.getJsonObject("cluster").encode())
                .applyTo(UsersJson.parse(Path.of("USERS_FILE"), file).entries());
    }
}
