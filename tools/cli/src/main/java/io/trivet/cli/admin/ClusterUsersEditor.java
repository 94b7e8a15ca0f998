package io.trivet.cli.admin;

import io.trivet.auth.ClusterUsers;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UsersEditor;
import io.trivet.client.TrivetAdmin;
import io.trivet.teams.UsersSnapshot;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Changes the users of a running cluster. */
record ClusterUsersEditor(Vertx vertx, TrivetAdmin admin) implements UsersEditor {
    @Override
    public List<UserEntry> read() {
        return UsersSnapshot.of(admin.users().await()).accepted();
    }

    @Override
    public void edit(String name, UnaryOperator<Optional<UserEntry>> change) {
        UsersSnapshot.update(vertx, admin, now -> {
            UserEntry old = ClusterUsers.byName(now.accepted()).get(name);
            if (old != null && old.emergency()) {
                throw new IllegalArgumentException(
                        name + " is an emergency operator; change the users file with --file");
            }
            return now.cluster().with(name, change.apply(Optional.ofNullable(old)));
        });
    }
}
