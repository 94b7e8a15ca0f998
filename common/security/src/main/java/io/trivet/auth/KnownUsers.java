package io.trivet.auth;

import io.trivet.core.topology.StoredUsers;
import java.util.List;
import java.util.Optional;

/**
 * The users that a node knows at one moment.
 *
 * @param stored empty until the node has a cluster map
 * @param accepted the result of applying the cluster's users to the file
 */
public record KnownUsers(
        UserDirectory file, Optional<StoredUsers> stored, ClusterUsers cluster, UserDirectory accepted) {
    static KnownUsers of(UserDirectory file, Optional<StoredUsers> stored) {
        ClusterUsers cluster = stored.filter(users -> users.version() > 0)
                .map(users -> UsersJson.parseCluster(users.json().text()))
                .orElse(ClusterUsers.NONE);
        // A file that repeats a credential of the cluster must not keep the node from applying a removal.
        return new KnownUsers(file, stored, cluster, new UserDirectory(cluster.applyTo(file.entries()), false));
    }

    /** A cluster stores users only if the file has such an operator, so nobody can lock everyone out. */
    public List<User> emergencyOperators() {
        return file.entries().stream()
                .filter(UserEntry::emergency)
                .map(UserEntry::user)
                .toList();
    }
}
