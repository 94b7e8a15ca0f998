package io.trivet.operator;

import io.trivet.api.TrivetException;
import io.trivet.operator.manifest.DesiredCluster;
import io.trivet.operator.manifest.DesiredSites;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Applies the plan of {@code spec.sites}, and describes the links. Removing the section changes no plan.
 *
 * @param read returns the cluster's answer to {@code GET /v1/sites}
 * @param apply proposes a plan, and returns the same answer
 */
record ClusterSites(
        DesiredCluster cluster, Supplier<JsonObject> read, UnaryOperator<JsonObject> apply, List<String> problems) {
    /** The condition Linked. It has no lag, because each change of the message is a write to Kubernetes. */
    record Linked(String status, String reason, String message) {
        static final String TYPE = "Linked";

        static Linked not(String reason, String message) {
            return new Linked("False", reason, message);
        }
    }

    /**
     * @param open false until a restore has ended. Other sites would take the restored keys for new writes.
     * @param hadCondition whether the last run has returned a condition
     */
    Optional<Linked> reconcile(boolean open, boolean hadCondition) {
        try {
            if (cluster.has("/sites")) {
                return Optional.of(applyIfChanged(open));
            }
            return hadCondition ? checkUnlinked() : Optional.empty();
        } catch (TrivetException | IllegalStateException silence) {
            return Optional.of(
                    new Linked("Unknown", "NoAnswer", "Cannot read or apply the plan: " + silence.getMessage()));
        }
    }

    private Linked applyIfChanged(boolean open) {
        DesiredSites wanted = cluster.sites();
        JsonObject plan = new JsonObject(wanted.plan().toString());
        JsonObject status = read.get();
        if (wanted.isUnlinked() && "none".equals(status.getString("state"))) {
            return Linked.not("Unlinked", "This site shares nothing. You can remove spec.sites.");
        }
        if (plan.equals(status.getJsonObject("proposal")) && wanted.name().equals(status.getString("site"))) {
            if (wanted.keepsKeys() && !isWaiting(status)) {
                problems.add("The plan is in effect, so remove spec.sites.keepKeys."
                        + " If this site joins again or is restored, it would bring deleted keys back.");
            }
            return describe(status);
        }
        if (!open || cluster.isPaused()) {
            return Linked.not(
                    "NotApplied",
                    "The operator applies the plan after the " + (open ? "pause." : "restore.")
                            + describeLinks(status));
        }
        try {
            return describe(apply.apply(plan));
        } catch (TrivetException failure) {
            if (failure.status() != 400 && failure.status() != 409) {
                throw failure;
            }
            String refusal = "The cluster refuses the plan in spec.sites. " + failure.getMessage();
            problems.add(refusal);
            return Linked.not("PlanRefused", refusal + describeLinks(status));
        }
    }

    private Optional<Linked> checkUnlinked() {
        JsonObject status = read.get();
        if (links(status).isEmpty() && !isWaiting(status)) {
            return Optional.empty();
        }
        String problem = "The cluster still has a plan with other sites, but may not reach them without spec.sites."
                + " Add spec.sites again, or run 'trivet sites leave'.";
        problems.add(problem);
        return Optional.of(Linked.not("SpecRemoved", problem + describeLinks(status)));
    }

    private static Linked describe(JsonObject status) {
        if (isWaiting(status)) {
            return Linked.not(
                    "PlanWaiting",
                    "The plan is not in effect yet. " + status.getString("reason") + describeLinks(status));
        }
        String message = "The plan is in effect." + describeLinks(status);
        List<String> states =
                links(status).stream().map(link -> link.getString("state")).toList();
        return states.stream().allMatch("up"::equals)
                ? new Linked("True", "LinksUp", message)
                : Linked.not(states.contains("down") ? "LinkDown" : "CatchingUp", message);
    }

    private static boolean isWaiting(JsonObject status) {
        return "waiting".equals(status.getString("state"));
    }

    private static String describeLinks(JsonObject status) {
        return links(status).stream()
                .map(link -> " The link from " + link.getString("site") + " is "
                        + link.getString("state").replace('-', ' ')
                        + (link.containsKey("error") ? ": " + link.getString("error") : ""))
                .map(sentence -> sentence.endsWith(".") ? sentence : sentence + ".")
                .collect(Collectors.joining());
    }

    private static List<JsonObject> links(JsonObject status) {
        JsonArray links = status.getJsonArray("links");
        return IntStream.range(0, links.size()).mapToObj(links::getJsonObject).toList();
    }
}
