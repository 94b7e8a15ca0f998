package io.trivet.operator;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.trivet.api.TrivetException;
import io.trivet.operator.manifest.ClusterSecrets;
import io.trivet.operator.manifest.DesiredCluster;
import io.trivet.teams.Teams;
import io.trivet.teams.TeamsApplier;
import io.trivet.teams.TeamsDiff;
import io.trivet.teams.TeamsEntry;
import io.trivet.teams.TeamsParser;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Applies the teams file that {@code spec.teams} names. Removing that section changes nothing in the cluster.
 *
 * @param configMap returns the data of a ConfigMap, if it exists
 * @param connection runs a task as the cluster's administrator
 */
record ClusterTeams(
        DesiredCluster cluster,
        Function<String, Optional<Map<String, String>>> configMap,
        Function<Function<TeamsApplier, TeamsDiff>, TeamsDiff> connection,
        List<String> problems) {
    private static final String CONDITION = "TeamsApplied";
    private static final String KEY = "teams.yaml";
    private static final int NAMED_ENTRIES = 5;

    /** All clusters share the operator's heap. */
    private static final int MAX_CHARS = 256 << 10;

    private record Outcome(String status, String reason, String message) {}

    /** @param open false until a restore has ended, because a quota could stop it */
    void reconcile(boolean open, StatusWriter writer) {
        if (cluster.has("/teams")) {
            Outcome outcome = apply(open, writer.wasTrue(CONDITION));
            writer.addCondition(CONDITION, outcome.status, outcome.reason, outcome.message);
        }
    }

    private Outcome apply(boolean open, boolean wasApplied) {
        try {
            Teams wanted = read();
            if (!open || cluster.isPaused()) {
                return new Outcome("False", "Waiting", "The cluster is paused, or has not got its keys back.");
            }
            return describe(wanted, connection.apply(applier -> {
                TeamsDiff diff = applier.compareKeepingTokens(wanted, this::prunes);
                applier.apply(diff);
                if (!wasApplied) {
                    applier.completeHistoryRules();
                }
                return diff;
            }));
        } catch (IllegalArgumentException invalid) {
            return problem("Invalid", "The teams file is not applied: ", invalid);
        } catch (TrivetException | KubernetesClientException | IllegalStateException failure) {
            return failure instanceof TrivetException refusal
                            && List.of(400, 409, 413).contains(refusal.status())
                    ? problem("Refused", "The cluster refuses the teams file. ", failure)
                    : new Outcome("Unknown", "NoAnswer", ClusterReconciler.describe(failure));
        }
    }

    private Teams read() {
        String name = cluster.text("/teams/configMap").orElseThrow();
        String text = configMap.apply(name).map(data -> data.get(KEY)).orElse("");
        if (text.isEmpty() || text.length() > MAX_CHARS) {
            throw new IllegalArgumentException("the ConfigMap " + name + " must have the key " + KEY + ", with at most "
                    + (MAX_CHARS >> 10) + " KiB");
        }
        Teams wanted = TeamsParser.parse(KEY, text);
        // The cluster's copy of such a user would keep a leaked token valid after its Secret was replaced.
        List<String> reserved = wanted.only(this::isOwnLogin).labels();
        if (!reserved.isEmpty()) {
            throw new IllegalArgumentException(
                    "the " + reserved.get(0) + " belongs to the operator; choose another name");
        }
        return wanted;
    }

    private boolean isOwnLogin(TeamsEntry entry) {
        return entry instanceof TeamsEntry.OfUser own
                && ClusterSecrets.isOwnLogin(cluster, own.user().name());
    }

    /** Only a person may drop recorded histories. */
    private boolean prunes(TeamsEntry entry) {
        return cluster.spec().at("/teams/prune").asBoolean()
                && !(entry instanceof TeamsEntry.OfHistory)
                && !isOwnLogin(entry);
    }

    private static Outcome describe(Teams file, TeamsDiff diff) {
        String message = "The cluster has all entries of the teams file."
                + name(" It also has %d that the file lacks, such as: %s.", diff.kept())
                + name(
                        " Users that the file lacks have lost all rights, but keep their tokens until you run"
                                + " 'trivet users remove'. Their number is %d: %s.",
                        diff.wanted().missingIn(file));
        return new Outcome("True", "Applied", message);
    }

    private static String name(String sentence, Teams teams) {
        List<String> labels = teams.labels();
        String named = String.join(", ", labels.subList(0, Math.min(labels.size(), NAMED_ENTRIES)));
        return labels.isEmpty() ? "" : sentence.formatted(labels.size(), named);
    }

    private Outcome problem(String reason, String introduction, RuntimeException failure) {
        String message = introduction
                + ClusterReconciler.describe(failure).replace('\n', ' ').replaceFirst("\\.?$", ".");
        problems.add(message);
        return new Outcome("False", reason, message);
    }
}
