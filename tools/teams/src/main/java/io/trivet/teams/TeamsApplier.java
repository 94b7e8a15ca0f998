package io.trivet.teams;

import static io.trivet.teams.Teams.require;

import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.TrivetException;
import io.trivet.auth.ClusterUsers;
import io.trivet.auth.KeyPrefixes;
import io.trivet.auth.OidcNames;
import io.trivet.auth.Privilege;
import io.trivet.auth.User;
import io.trivet.auth.UserDirectory;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UserRole;
import io.trivet.client.TrivetAdmin;
import io.trivet.client.impl.CallerUsers;
import io.trivet.teams.TeamsEntry.OfHistory;
import io.trivet.teams.TeamsEntry.OfQuota;
import io.trivet.teams.TeamsEntry.OfUser;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes a cluster as a {@link TeamsDiff} says. It needs no state to go on after an interruption. */
public record TeamsApplier(Vertx vertx, TrivetAdmin admin) {
    /** @throws IllegalArgumentException if the wanted entries do not fit this cluster, or would lock the caller out */
    public TeamsDiff compare(Teams wanted, Predicate<TeamsEntry> prune) {
        UsersSnapshot users = UsersSnapshot.read(admin);
        TeamsDiff diff = new TeamsDiff(Teams.read(admin, users), wanted, prune, ClusterUsers.byName(users.accepted()));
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
        if (diff.changesUsers()) {
            usersAfter(diff, users);
        }
        return diff;
    }

    /**
     * Compares for a caller that cannot ask a person. Nothing brings a token back, so a user who has tokens is not
     * pruned, but stays with them and without any rights.
     */
    public TeamsDiff compareKeepingTokens(Teams wanted, Predicate<TeamsEntry> prune) {
        TeamsDiff diff = compare(wanted, prune);
        Teams removed = diff.removed();
        List<TeamsEntry> blocked = removed.only(entry -> diff.tokensOf(entry) > 0).users().stream()
                .map(old -> new User(old.name(), UserRole.CLIENT, KeyPrefixes.NONE, KeyPrefixes.NONE))
                .<TeamsEntry>map(user -> new OfUser(new UserEntry(user, List.of(), Optional.empty(), OidcNames.NONE)))
                .toList();
        return blocked.isEmpty() ? diff : compare(wanted.plus(new Teams(blocked)), removed.entries()::contains);
    }

    /** Starts with the users, because taking a right away must not wait for a quota that the cluster refuses. */
    public void apply(TeamsDiff diff) {
        boolean replacesRule = !diff.removed().all(OfHistory.class).isEmpty()
                && !diff.wanted().missingIn(diff.present()).all(OfHistory.class).isEmpty();
        // The old rule would be stopped, and the cluster would then refuse both the new and the old one.
        require(
                !replacesRule || admin.status().await().partitions().underReplicated() == 0,
                "a history rule for a new prefix needs all workers; start the missing worker first");
        Map<String, Runnable> steps = new LinkedHashMap<>();
        if (diff.changesUsers()) {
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
        Stream<User> next = switch (caller.getString("authenticated_by")) {
            case "oidc" -> after.byOidcNames(caller.getString("subject"), groupsOf(caller, after, own)).stream();
            case "certificate" ->
                usersWith(after, user -> user.commonName().equals(own.get(0).commonName()));
            default -> usersWith(after, user -> user.name().equals(own.get(0).name()));
        };
        require(
                next.anyMatch(user -> user.has(Privilege.ADMIN)),
                "the change could lock out your own user " + own.get(0).name()
                        + "; keep its rights and credentials in the file, or sign in as another operator");
    }

    private static Stream<User> usersWith(UserDirectory users, Predicate<UserEntry> condition) {
        return users.entries().stream().filter(condition).map(UserEntry::user);
    }

    /** A node of 2.0 does not name the caller's groups. Those of the caller's user then count only if all stay. */
    private static Set<String> groupsOf(JsonObject caller, UserDirectory after, List<UserEntry> own) {
        if (caller.containsKey("groups")) {
            return caller.getJsonArray("groups").stream().map(String::valueOf).collect(Collectors.toSet());
        }
        OidcNames old = own.get(0).oidc();
        boolean allStay = !old.subjects().contains(caller.getString("subject"))
                && after.entries().stream()
                        .anyMatch(user -> user.oidc().groups().containsAll(old.groups()));
        return allStay ? Set.copyOf(old.groups()) : Set.of();
    }
}
