package io.trivet.teams;

import static io.trivet.teams.Teams.require;

import io.trivet.auth.UserEntry;
import io.trivet.core.history.HistoryRules;
import io.trivet.core.topology.Quota;
import io.trivet.teams.TeamsEntry.OfHistory;
import io.trivet.teams.TeamsEntry.OfQuota;
import io.trivet.teams.TeamsEntry.OfUser;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects entries that a cluster can store together. */
final class TeamsBuilder {
    private static final String TOO_MANY =
            "a cluster has at most %d quotas and %d history rules".formatted(Quota.MAX_QUOTAS, HistoryRules.MAX_RULES);

    private final List<TeamsEntry> entries = new ArrayList<>();
    private final List<OfHistory> rules = new ArrayList<>();
    private final Set<String> uniqueNames = new HashSet<>();
    private int quotas;

    /** @throws IllegalArgumentException if the entry conflicts with an earlier entry */
    void add(TeamsEntry entry) {
        requireUnique(entry.label());
        if (entry instanceof OfUser own) {
            UserEntry user = own.user();
            user.commonName().ifPresent(name -> requireUnique("common name '" + name + "'"));
            user.oidc().subjects().forEach(name -> requireUnique("subject '" + name + "'"));
            user.oidc().groups().forEach(name -> requireUnique("group '" + name + "'"));
        } else if (entry instanceof OfQuota) {
            require(++quotas <= Quota.MAX_QUOTAS, TOO_MANY);
        } else if (entry instanceof OfHistory rule) {
            for (OfHistory other : rules) {
                require(
                        !rule.prefix().startsWith(other.prefix())
                                && !other.prefix().startsWith(rule.prefix()),
                        "the " + rule.label() + " overlaps the " + other.label());
            }
            require(rules.size() < HistoryRules.MAX_RULES, TOO_MANY);
            rules.add(rule);
        }
        entries.add(entry);
    }

    private void requireUnique(String name) {
        require(uniqueNames.add(name), "the " + name + " must appear only once");
    }

    Teams build() {
        return new Teams(List.copyOf(entries));
    }
}
