package io.trivet.http.endpoint;

import io.trivet.auth.Authenticator;
import io.trivet.auth.ClusterUsers;
import io.trivet.auth.KnownUsers;
import io.trivet.auth.Privilege;
import io.trivet.auth.User;
import io.trivet.auth.UserDirectory;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UsersJson;
import io.trivet.core.data.Bytes;
import io.trivet.core.planning.AdminCommand;
import io.trivet.http.backend.Backend;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.ClusterLookup;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/** Shows and replaces the users that the cluster stores. */
public record UserEndpoints(Backend backend, Authenticator authenticator, AdminEndpoints commands) {
    private static final String OUTDATED =
            "The users do not have this 'version'. Nothing was changed. Read them again, and repeat your change.";

    /** A backup of all keys includes the users, but only an operator with all keys gets the hashes of their tokens. */
    public Future<ApiResponse> show(ApiRequest request) {
        request.caller().requireList(Bytes.EMPTY);
        return knownUsers(request)
                .map(known -> new JsonObject()
                        .put("version", versionOf(known))
                        .put(
                                "cluster",
                                UsersJson.toJson(new ClusterUsers(
                                        shown(known.cluster().entries(), request),
                                        known.cluster().removed())))
                        .put("file", UsersJson.toJson(shown(known.file().entries(), request))))
                .map(json -> ApiResponse.json(200, json));
    }

    private static List<UserEntry> shown(List<UserEntry> users, ApiRequest request) {
        return request.caller().user().has(Privilege.ADMIN)
                ? users
                : users.stream().map(user -> user.withTokens(List.of())).toList();
    }

    public Future<ApiResponse> replace(ApiRequest request) {
        return knownUsers(request)
                .compose(known -> backend.admin().execute(toCommand(request, known), commands.timeoutMillis(request)))
                .map(stored -> ApiResponse.of(204))
                .recover(failure -> Future.failedFuture(
                        failure instanceof AdminCommand.OutdatedException
                                ? new ProblemException(ProblemType.COMMAND_OUTDATED, OUTDATED)
                                : AdminEndpoints.toProblem(failure)));
    }

    /** Reads the users before it checks the caller, so that a removed operator cannot build on the removal. */
    private Future<KnownUsers> knownUsers(ApiRequest request) {
        KnownUsers known = authenticator.users();
        // A node that serves everyone also gets the cluster map, and must not reveal its users.
        if (!authenticator.isEnabled()) {
            throw refusal("This node serves everyone, so it has no users", "Give all nodes a USERS_FILE");
        }
        return request.caller().requireStillAllowed().map(known);
    }

    private AdminCommand toCommand(ApiRequest request, KnownUsers known) {
        if (known.emergencyOperators().isEmpty()) {
            throw refusal(
                    "The cluster stores users only if USERS_FILE has an emergency operator",
                    "Add \"emergency\": true to an operator in that file, and give the file to every node");
        }
        Bytes json = Bytes.of(request.body());
        List<String> changed = parse(json, known).differences(known.cluster());
        request.audit().ifPresent(audit -> audit.setUsers(changed));
        // A node that lags could not tell whether the caller has been removed. A retry finds its own change.
        boolean isCurrent = request.query().get("version").equals(Optional.of("" + versionOf(known)));
        if (!isCurrent && !json.equals(known.stored().orElseThrow().json())) {
            throw new ProblemException(ProblemType.COMMAND_OUTDATED, OUTDATED);
        }
        return new AdminCommand.SetUsers(versionOf(known), json);
    }

    private static ClusterUsers parse(Bytes json, KnownUsers known) {
        try {
            ClusterUsers users = UsersJson.parseCluster(json.text());
            // The file would hide such an entry, until somebody removes the emergency operator.
            for (User operator : known.emergencyOperators()) {
                UserEntry hidden = ClusterUsers.byName(users.entries()).get(operator.name());
                if (hidden != null && !known.cluster().entries().contains(hidden)) {
                    throw new IllegalArgumentException(operator.name() + " is an emergency operator of the users file");
                }
            }
            // This rejects credentials that a user of the file already has.
            new UserDirectory(users.applyTo(known.file().entries()));
            return users;
        } catch (IllegalArgumentException invalid) {
            throw new ProblemException(
                    ProblemType.MALFORMED_CONTENT,
                    "The users are not valid: " + invalid.getMessage() + ". Nothing was changed.");
        }
    }

    private static long versionOf(KnownUsers known) {
        return known.stored().orElseThrow(ClusterLookup::noClusterMap).version();
    }

    private static ProblemException refusal(String problem, String remedy) {
        return new ProblemException(ProblemType.COMMAND_REFUSED, problem + ". Nothing was changed. " + remedy + ".");
    }
}
