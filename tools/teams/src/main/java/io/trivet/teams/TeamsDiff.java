package io.trivet.teams;

import io.trivet.api.impl.Plurals;
import io.trivet.auth.UserEntry;
import io.trivet.teams.TeamsEntry.OfHistory;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes that make a cluster match a file.
 *
 * @param prune decides whether an entry that only the cluster has is removed
 * @param accepted the users that the nodes accept now, with their tokens
 */
public record TeamsDiff(Teams present, Teams wanted, Predicate<TeamsEntry> prune, Map<String, UserEntry> accepted) {
    /** Returns the entries to add or to change. */
    public Teams stored() {
        return wanted.only(Predicate.not(new HashSet<>(present.entries())::contains));
    }

    public Teams removed() {
        return present.missingIn(wanted).only(prune);
    }

    /** Returns the entries that only the cluster has, but that stay. */
    public Teams kept() {
        return present.missingIn(wanted).only(prune.negate());
    }

    /** The order decides which user counts for a person in several groups. */
    private boolean reordersUsers() {
        return !sharedNames(present, wanted).equals(sharedNames(wanted, present));
    }

    public boolean changesUsers() {
        return reordersUsers() || !stored().plus(removed()).users().isEmpty();
    }

    /** Returns the history rules that are removed, or that will keep less. */
    public Teams droppingVersions() {
        List<OfHistory> rules = wanted.plus(kept()).all(OfHistory.class);
        return present.only(entry -> entry instanceof OfHistory old
                && rules.stream()
                        .noneMatch(next -> next.prefix().equals(old.prefix())
                                && next.versions() >= old.versions()
                                && next.ageMillis() >= old.ageMillis()));
    }

    /** Counts the tokens that have not expired. */
    public long tokensOf(TeamsEntry entry) {
        return entry instanceof TeamsEntry.OfUser(UserEntry user) && accepted.containsKey(user.name())
                ? accepted.get(user.name()).tokens().stream()
                        .filter(token -> token.expires().isAfter(Instant.now()))
                        .count()
                : 0;
    }

    private String describeTokens(String fate, TeamsEntry entry) {
        long tokens = tokensOf(entry);
        return tokens == 0 ? "" : fate.formatted(Plurals.count(tokens, "token"));
    }

    private static List<String> sharedNames(Teams teams, Teams others) {
        Set<String> names = others.users().stream().map(UserEntry::name).collect(Collectors.toSet());
        return teams.users().stream()
                .map(UserEntry::name)
                .filter(names::contains)
                .toList();
    }

    /** Returns one line for each change. */
    public List<String> changes() {
        List<String> lines = new ArrayList<>();
        Map<String, TeamsEntry> byLabel =
                present.entries().stream().collect(Collectors.toMap(TeamsEntry::label, entry -> entry));
        for (TeamsEntry entry : stored().entries()) {
            TeamsEntry old = byLabel.get(entry.label());
            String change = old == null
                    ? "add " + entry.label() + ": " + describe(entry.toJson())
                    : "change " + entry.label() + ": " + describeChange(old.toJson(), entry.toJson());
            lines.add(change + describeTokens(" (also for its %s)", entry));
        }
        if (reordersUsers()) {
            lines.add("reorder the users: " + String.join(", ", sharedNames(wanted, present)));
        }
        for (TeamsEntry entry : removed().entries()) {
            lines.add("remove " + entry.label() + describeTokens(", and end its %s for good", entry));
        }
        return lines;
    }

    /** Describes all fields but the first, which has the name. */
    static String describe(JsonObject json) {
        return json.fieldNames().stream()
                .skip(1)
                .filter(field -> !text(json, field).equals("none"))
                .map(field -> field + " " + text(json, field))
                .collect(Collectors.joining(", "));
    }

    private static String describeChange(JsonObject before, JsonObject after) {
        return Stream.concat(before.fieldNames().stream(), after.fieldNames().stream())
                .distinct()
                .filter(field -> !text(before, field).equals(text(after, field)))
                .map(field -> field + " " + text(before, field) + " -> " + text(after, field))
                .collect(Collectors.joining(", "));
    }

    /** Quotes every text, so that a forged backup cannot hide a right from the person who confirms it. */
    private static String text(JsonObject json, String field) {
        String encoded = Json.encode(json.getValue(field));
        return encoded.equals("null") || encoded.equals("[]") ? "none" : encoded;
    }
}
