package io.trivet.teams;

import static io.trivet.teams.Teams.require;

import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.TrivetException;
import io.trivet.auth.ClusterUsers;
import io.trivet.auth.Privilege;
import io.trivet.auth.UserDirectory;
import io.trivet.auth.UserEntry;
import io.trivet.client.TrivetAdmin;
import io.trivet.client.impl.CallerUsers;
import io.trivet.teams.TeamsEntry.OfHistory;
import io.trivet.teams.TeamsEntry.OfQuota;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Changes a cluster as a {@link TeamsDiff} says. It needs no state to go on after an interruption. */
public record TeamsApplier(Vertx vertx, TrivetAdmin admin) {
    /** @throws IllegalArgumentException if the wanted entries do not fit this cluster, or would lock the caller out */
    public TeamsDiff compare(Teams wanted, Predicate<TeamsEntry> prune) {
        TeamsDiff diff = new TeamsDiff(Teams.read(admin), wanted, prune);
        TeamsBuilder result = new TeamsBuilder();
        wanted.entries().forEach(result::add);
        for (TeamsEntry entry : diff.kept().entries()) {
            try {
                result.add(entry);
            } catch (IllegalArgumentException conflict) {
                throw new IllegalArgumentException(
                        "the cluster also has the " + entry.label() + ", and " + conflict.getMessage());
            }
        }
        if (changesUsers(diff)) {
            usersAfter(diff, UsersSnapshot.read(admin));
        }
        return diff;
    }

    /** Starts with the users, because taking a right away must not wait for a quota that the cluster refuses. */
    public void apply(TeamsDiff diff) {
        Map<String, Runnable> steps = new LinkedHashMap<>();
        if (changesUsers(diff)) {
            steps.put("users", () -> UsersSnapshot.update(vertx, admin, now -> usersAfter(diff, now)));
        }
        // A removal makes room for other quotas, and for history rules that overlap the removed rule.
        Teams removed = diff.removed();
        for (OfQuota quota : removed.all(OfQuota.class)) {
            steps.put(quota.label(), () -> admin.removeQuota(quota.prefix()).await());
        }
        for (OfHistory rule : removed.all(OfHistory.class)) {
            steps.put(rule.label(), () -> admin.stopHistory(rule.prefix()).await());
        }
        for (OfQuota quota : diff.stored().all(OfQuota.class)) {
            steps.put(
                    quota.label(),
                    () -> admin.setQuota(quota.prefix(), quota.bytes(), quota.keys())
                            .await());
        }
        for (OfHistory rule : diff.stored().all(OfHistory.class)) {
            Duration age = Duration.ofMillis(rule.ageMillis());
            steps.put(
                    rule.label(),
                    () -> admin.keepHistory(rule.prefix(), rule.versions(), age).await());
        }
        run(steps);
    }

    private static void run(Map<String, Runnable> steps) {
        int done = 0;
        for (Map.Entry<String, Runnable> step : steps.entrySet()) {
            try {
                step.getValue().run();
                done++;
            } catch (TrivetException failure) {
                String text = "The change of the " + step.getKey() + " has failed: " + failure.getMessage();
                throw done == 0
                        ? failure.withMessage(text)
                        : new OutcomeUnknownException(
                                failure.type(), "Only some changes are stored. " + text, failure.problem(), null);
            }
        }
    }

    /**
     * After an unknown outcome, the cluster can list a change of its history rules that only some keys follow. A
     * comparison cannot see that, but any further request for a rule completes it.
     */
    public void completeHistoryRules() {
        JsonArray rules = admin.historyRules().await().getJsonArray("rules");
        if (rules.isEmpty()) {
            admin.stopHistory("trivet-apply/").await();
        } else {
            admin.keepHistory(rules.getJsonObject(0).getString("prefix"), null, null)
                    .await();
        }
    }

    private static boolean changesUsers(TeamsDiff diff) {
        return diff.reordersUsers()
                || !diff.stored().plus(diff.removed()).users().isEmpty();
    }

    /** Each user keeps its tokens, also if only the nodes' users file has had that user so far. */
    private ClusterUsers usersAfter(TeamsDiff diff, UsersSnapshot now) {
        Map<String, UserEntry> before = ClusterUsers.byName(now.accepted());
        Map<String, UserEntry> users = new LinkedHashMap<>();
        for (UserEntry user : diff.wanted().users()) {
            UserEntry old = before.getOrDefault(user.name(), user);
            require(!old.emergency(), user.name() + " is an emergency operator, whom only the users file can change");
            users.put(user.name(), user.withTokens(old.tokens()));
        }
        now.cluster().entries().forEach(user -> users.putIfAbsent(user.name(), user));
        List<String> pruned =
                diff.removed().users().stream().map(UserEntry::name).toList();
        pruned.forEach(users::remove);
        Stream<String> removed = Stream.concat(now.cluster().removed().stream(), pruned.stream());
        ClusterUsers after = new ClusterUsers(
                List.copyOf(users.values()),
                removed.distinct().filter(name -> !users.containsKey(name)).toList());
        // The directory rejects credentials that a user of the users file already has.
        requireCallerStays(before, new UserDirectory(after.applyTo(now.file())));
        return after;
    }

    /** A person in several groups has several users, and an entry for the person's subject would override them all. */
    private void requireCallerStays(Map<String, UserEntry> before, UserDirectory after) {
        JsonObject caller = admin.whoami().await();
        List<UserEntry> own = CallerUsers.of(caller)
                .map(user -> before.get(user.getString("name")))
                .filter(user -> user != null && user.user().has(Privilege.ADMIN))
                .toList();
        if (own.isEmpty()) {
            return;
        }
        boolean hasToken = caller.getString("authenticated_by").equals("token");
        boolean stays = after.entries().stream()
                .filter(next -> next.user().has(Privilege.ADMIN))
                .anyMatch(next -> own.stream()
                        .anyMatch(old -> old.name().equals(next.name()) && (hasToken || onlyAdds(old, next))));
        boolean overridden = after.entries().stream()
                .filter(next -> !next.user().has(Privilege.ADMIN))
                .anyMatch(next -> next.oidc().subjects().contains(caller.getString("subject", "")));
        require(
                stays && !overridden,
                "the change could lock out your own user " + own.get(0).name()
                        + "; keep its rights and credentials in the file, or sign in as another operator");
    }

    /** The caller may have used any of the user's names and groups, so all of them must stay. */
    private static boolean onlyAdds(UserEntry old, UserEntry next) {
        JsonObject after = new TeamsEntry.OfUser(next).toJson();
        return new TeamsEntry.OfUser(old)
                .toJson().stream()
                        .allMatch(field -> field.getValue() instanceof JsonArray list
                                ? after.getJsonArray(field.getKey(), JsonArray.of()).stream()
                                        .toList()
                                        .containsAll(list.stream().toList())
                                : field.getValue().equals(after.getValue(field.getKey())));
    }
}
