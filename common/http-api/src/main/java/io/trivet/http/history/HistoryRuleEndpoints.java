package io.trivet.http.history;

import io.trivet.api.impl.HistoryAges;
import io.trivet.auth.Privilege;
import io.trivet.auth.User;
import io.trivet.core.Scheduler;
import io.trivet.core.backup.BackupSettings;
import io.trivet.core.backup.PartitionMetadataUpdate;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.history.HistoryRule;
import io.trivet.core.history.HistoryRules;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.undo.HistoryRuleStore;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.ClusterLookup;
import io.trivet.http.service.OutcomeMapper;
import io.trivet.http.service.RequestFieldParser;
import io.trivet.http.site.SiteAccess;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Shows and changes the prefixes whose keys keep a history. */
public record HistoryRuleEndpoints(Backend backend, Scheduler scheduler) {
    private static final long TIMEOUT_MILLIS = 30_000;
    private static final int MAX_TEAM_RULES = 8;

    public Future<ApiResponse> list(ApiRequest request) {
        return read(new HistoryRuleStore(backend.operations()::submit))
                .map(stored -> stored.rules().all().stream()
                        .filter(rule -> request.caller().users().stream()
                                .anyMatch(user -> user.read().covers(rule.prefix())))
                        .sorted(Comparator.comparing(HistoryRule::prefix))
                        .map(rule -> HistoryJson.ofRule(rule, scheduler.wallClockMillis()))
                        .toList())
                .map(rules -> ApiResponse.json(200, JsonObject.of("rules", new JsonArray(rules))));
    }

    public Future<ApiResponse> keep(ApiRequest request) {
        Bytes prefix = ownPrefix(request);
        Optional<Integer> versions = request.query().get("versions").map(text ->
                (int) RequestFieldParser.integer("versions", text, 1, HistoryRule.MAX_VERSIONS));
        Optional<Long> ageMillis = request.query()
                .get("for")
                .map(text -> RequestFieldParser.parseDuration(
                        "for", text, HistoryAges.MIN_MILLIS, HistoryAges.MAX_MILLIS, HistoryAges.RANGE));
        HistoryDeadline deadline = deadlineOfChange(request);
        return requireNotShared(prefix, ProblemType.COMMAND_REFUSED, deadline)
                .compose(own -> change(prefix, deadline, rules -> {
                    requireRoom(request.caller().user(), rules, prefix);
                    HistoryRule old = rules.covering(prefix).orElse(HistoryRule.DEFAULT);
                    if (rules.covering(prefix).isEmpty()) {
                        requireAllWorkers();
                    }
                    return rules.with(prefix, versions.orElse(old.versions()), ageMillis.orElse(old.ageMillis()));
                }))
                .map(rules -> rules.covering(prefix).orElseThrow())
                .map(rule -> ApiResponse.json(200, HistoryJson.ofRule(rule, scheduler.wallClockMillis())));
    }

    /** A stored rule that waits for a worker would hold up all other rules (rule new-history-needs-all-replicas). */
    private void requireAllWorkers() {
        ClusterInfo cluster = backend.cluster();
        WorkerSet down =
                cluster.downWorkers().filter(ClusterLookup.requireMap(cluster).workersWithReplicas()::contains);
        if (!down.isEmpty()) {
            throw refusal(
                    "A history rule for a new prefix needs all workers, but the cluster is waiting for "
                            + String.join(", ", cluster.namesOf(down)),
                    "Start or replace the missing worker, and try again.");
        }
    }

    /** One team must not use up the rules of the whole cluster. */
    private static void requireRoom(User user, HistoryRules rules, Bytes prefix) {
        Stream<Bytes> own = rules.all().stream().map(HistoryRule::prefix).filter(user.write()::covers);
        if (!user.has(Privilege.ADMIN) && rules.overlapping(prefix).isEmpty() && own.count() >= MAX_TEAM_RULES) {
            throw refusal("Your prefixes may have at most " + MAX_TEAM_RULES + " history rules", "Stop another.");
        }
    }

    public Future<ApiResponse> stop(ApiRequest request) {
        Bytes prefix = ownPrefix(request);
        return change(prefix, deadlineOfChange(request), rules -> rules.without(prefix))
                .map(ApiResponse.of(204));
    }

    private HistoryDeadline deadlineOfChange(ApiRequest request) {
        return deadlineIn(RequestFieldParser.timeoutMillis(request.query(), TIMEOUT_MILLIS));
    }

    HistoryDeadline deadlineIn(long millis) {
        return new HistoryDeadline(scheduler, scheduler.nowMillis() + millis);
    }

    private static Bytes ownPrefix(ApiRequest request) {
        Bytes prefix = RequestFieldParser.requiredPrefix(request.query(), "config/");
        request.caller().require(prefix, new Operation.Action.Erase());
        return prefix;
    }

    private Future<HistoryRules> change(
            Bytes prefix, HistoryDeadline deadline, Function<HistoryRules, List<HistoryRule>> change) {
        HistoryRuleStore store = storeUntil(deadline);
        int partitions =
                ClusterLookup.requireMap(backend.cluster()).partitions().size();
        PartitionMetadataUpdate update =
                new PartitionMetadataUpdate(backend.backups(), scheduler, BackupSettings.DEFAULTS, partitions);
        return read(store).compose(stored -> {
            Bytes other =
                    stored.rules().overlapping(prefix).map(HistoryRule::prefix).orElse(prefix);
            List<HistoryRule> rules = change.apply(stored.rules());
            if (!other.equals(prefix)) {
                throw refusal(
                        "This prefix overlaps the history rule for '" + other + "'",
                        "To change or stop that rule, give exactly its prefix.");
            } else if (rules.size() > HistoryRules.MAX_RULES) {
                throw refusal("A cluster has at most " + HistoryRules.MAX_RULES + " history rules", "Stop another.");
            }
            return store.replace(stored, rules, update, deadline::millisLeft).recover(cause -> {
                if (cause instanceof HistoryRuleStore.ConflictException) {
                    return change(prefix, deadline, change);
                }
                return Future.failedFuture(new ProblemException(ProblemType.OUTCOME_UNKNOWN, explain(cause, rules)));
            });
        });
    }

    /** A new rule that is still waiting for a worker also holds up the changes of other rules. */
    private static String explain(Throwable cause, List<HistoryRule> rules) {
        String reason = cause == HistoryDeadline.EXCEEDED ? "The request ran out of time." : cause.getMessage();
        String outcome = " Only some keys may follow your change. ";
        return rules.stream()
                .filter(rule -> rule.enforcedAgeMillis() == 0)
                .findFirst()
                .map(rule -> "The new rule for '" + rule.prefix() + "' needs all workers, and may not have reached"
                        + " them all." + outcome + "Start any worker that is down and repeat the request, or stop that"
                        + " rule.")
                .orElse(reason + outcome + "Repeat the request.");
    }

    private static ProblemException refusal(String reason, String advice) {
        return new ProblemException(ProblemType.COMMAND_REFUSED, reason + ". Nothing was changed. " + advice);
    }

    /** Returns the rule for a key, or for all keys of a prefix. */
    Future<HistoryRule> ruleFor(Bytes keys, HistoryDeadline deadline) {
        return read(storeUntil(deadline))
                .compose(stored ->
                        requireNotShared(keys, ProblemType.NO_HISTORY, deadline).map(stored.rules()))
                .map(rules -> rules.covering(keys)
                        .orElseThrow(() -> new ProblemException(
                                ProblemType.NO_HISTORY,
                                "No history rule covers '" + keys + "'. " + advice(rules, keys))));
    }

    private static String advice(HistoryRules rules, Bytes keys) {
        int folderEnd = keys.text().lastIndexOf('/') + 1;
        String folder = folderEnd == 0 ? keys.text() : keys.text().substring(0, folderEnd);
        return rules.overlapping(keys)
                .map(rule -> "Only longer prefixes have one, such as '" + rule.prefix() + "'.")
                .orElse("An operator can record future changes with: trivet history keep " + folder);
    }

    private HistoryRuleStore storeUntil(HistoryDeadline deadline) {
        return new HistoryRuleStore(call -> backend.operations().submit(call.withTimeoutMillis(deadline.millisLeft())));
    }

    private Future<HistoryRuleStore.Stored> read(HistoryRuleStore store) {
        ClusterLookup.requireMap(backend.cluster());
        return store.read().recover(OutcomeMapper::mapUnavailable);
    }

    /** A site would miss the versions that other sites have replaced between two pulls. */
    private Future<Void> requireNotShared(Bytes keys, ProblemType refusal, HistoryDeadline deadline) {
        return SiteAccess.records(backend, deadline.millisLeft())
                .offer()
                .recover(SiteAccess::unavailable)
                .compose(stored -> {
                    boolean shared = Stream.of(
                                    stored.value().plan().homes(),
                                    stored.value().proposal().homes())
                            .flatMap(homes -> homes.keySet().stream())
                            .anyMatch(prefix -> Bytes.utf8(prefix).overlaps(keys));
                    String reason = "Linked sites share keys of '" + keys + "', and shared keys can have no history.";
                    return shared
                            ? Future.failedFuture(new ProblemException(refusal, reason + " Nothing was changed."))
                            : Future.succeededFuture();
                });
    }
}
