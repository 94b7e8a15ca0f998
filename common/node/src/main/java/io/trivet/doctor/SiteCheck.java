package io.trivet.doctor;

import static io.trivet.doctor.CheckResult.Status.PROBLEM;
import static io.trivet.doctor.CheckResult.Status.WARNING;

import io.trivet.doctor.CheckResult.Finding;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the plan of this linked site, and its links from the other sites. */
record SiteCheck(Examination found) {
    private static final String NAME = "sites";

    /** The alert TrivetSiteLagging has the same limit. */
    private static final long MAX_LAG_MILLIS = 60_000;

    CheckResult sites() {
        return found.sites()
                .map(SiteCheck::judge)
                .orElseGet(
                        () -> CheckResult.skipped(NAME, "The partitions with the state of the links do not answer."));
    }

    private static CheckResult judge(JsonObject status) {
        List<JsonObject> links = status.getJsonArray("links").stream()
                .map(JsonObject.class::cast)
                .toList();
        List<String> names = links.stream().map(link -> link.getString("site")).toList();
        return CheckResult.of(
                NAME,
                links.isEmpty()
                        ? "This cluster is not linked to other sites."
                        : "This site is less than a minute behind " + CheckResult.list(names) + ".",
                Stream.concat(
                                judgePlan(status, links).stream(),
                                links.stream().flatMap(link -> judgeLink(link).stream()))
                        .toList());
    }

    private static Optional<Finding> judgePlan(JsonObject status, List<JsonObject> links) {
        if (status.getString("state").equals("waiting")) {
            return Optional.of(new Finding(
                    WARNING,
                    "The applied plan is not in effect: " + status.getString("reason"),
                    "New prefixes are not shared yet, and homes have not moved.",
                    "Apply the same plan at each of its sites. To give up the change, apply the previous plan again."));
        }
        // An unreachable site gives the same reason as its link, and one finding is enough.
        return Optional.ofNullable(status.getString("reason"))
                .filter(reason -> links.stream().noneMatch(link -> reason.equals(link.getString("error"))))
                .map(reason -> new Finding(
                        WARNING,
                        "The sites cannot confirm their plan: " + reason,
                        "Keys move only between sites that follow the same plan.",
                        "Compare the output of \"trivet sites\" at each site."));
    }

    private static Optional<Finding> judgeLink(JsonObject link) {
        String site = link.getString("site");
        long lagMillis = link.getLong("lag_ms");
        String why =
                "This site may lack the writes that %s took in the last %d s. If you lose %s now, you may lose them."
                        .formatted(site, lagMillis / 1_000, site);
        if (link.getString("state").equals("down")) {
            return Optional.of(new Finding(
                    PROBLEM,
                    "The link from the site " + site + " is down: " + link.getString("error"),
                    why,
                    "Check that site, the network and the plan's URLs. After a 401 or a 403, renew the token in"
                            + " SITE_TOKEN_DIR. After a TLS error, correct SITE_CA."
                            + " If the site is gone for good, remove it from the plan."));
        }
        if (lagMillis <= MAX_LAG_MILLIS) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                WARNING,
                "The link from the site " + site + " is " + lagMillis / 1_000 + " s behind.",
                why,
                "Wait if the link is new or was down. Otherwise check the bandwidth and the active controller's CPU."));
    }
}
