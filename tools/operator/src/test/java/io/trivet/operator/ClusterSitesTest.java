package io.trivet.operator;

import static io.trivet.operator.manifest.TestResources.demo;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.NotDoneException;
import io.trivet.operator.ClusterSites.Linked;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ClusterSitesTest {
    private static final String SITES =
            "sites: {name: eu, plan: {prefixes: {a/: {}}, sites: {us: ['http://us'], eu: ['http://eu']}}}";
    private static final String NONE = "{\"state\": \"none\", \"links\": []}";
    private static final String ACTIVE = """
            {"state": "active", "site": "eu", "links": [{"site": "us", "state": "up", "lag_ms": 130}],
             "proposal": {"sites": {"eu": ["http://eu"], "us": ["http://us"]}, "prefixes": {"a/": {}}}}""";

    private final List<String> calls = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private int applyStatus = 200;

    private ClusterSites sites(String fields, String status) {
        return new ClusterSites(demo("{image: a, " + fields + "}"), () -> read(status), this::apply, problems);
    }

    private JsonObject read(String status) {
        calls.add("read");
        return new JsonObject(status);
    }

    private JsonObject apply(JsonObject plan) {
        calls.add("apply");
        if (applyStatus != 200) {
            throw new NotDoneException("any", "The prefix has keys.", Map.of("status", applyStatus));
        }
        return new JsonObject(NONE).put("state", "waiting").put("reason", "The site us has no plan.");
    }

    private Linked run(String fields, String status) {
        return sites(fields, status).reconcile(true, true).orElseThrow();
    }

    @Test
    void aResourceWithoutSitesCausesNoCall() {
        assertEquals(Optional.empty(), sites("", ACTIVE).reconcile(true, false));
        assertEquals(List.of(), calls);
    }

    @Test
    void appliesOnlyAPlanThatDiffers() {
        assertEquals("True", run(SITES, ACTIVE).status());
        assertEquals("PlanWaiting", run(SITES.replace("//us", "//us:1"), ACTIVE).reason());
        assertEquals(
                "The plan is not in effect yet. The site us has no plan.",
                run(SITES, NONE).message());
        assertEquals(List.of("read", "read", "apply", "read", "apply"), calls);
    }

    @Test
    void appliesNothingDuringARestoreOrAPause() {
        assertEquals(
                "NotApplied",
                sites(SITES, NONE).reconcile(false, true).orElseThrow().reason());
        assertEquals("NotApplied", run("paused: true, " + SITES, NONE).reason());
        assertEquals(List.of("read", "read"), calls);
    }

    @Test
    void onlyARefusalNeedsAPerson() {
        applyStatus = 503;
        assertEquals("Unknown", run(SITES, NONE).status());
        applyStatus = 409;
        assertEquals("PlanRefused", run(SITES, NONE).reason());
        assertEquals(List.of("The cluster refuses the plan in spec.sites. The prefix has keys."), problems);
    }

    @Test
    void showsTheStateOfALinkButNotItsLag() {
        assertEquals(run(SITES, ACTIVE), run(SITES, ACTIVE.replace("130", "270")));
        assertEquals(
                Linked.not("LinkDown", "The plan is in effect. The link from us is down: no route."),
                run(SITES, ACTIVE.replace("\"up\"", "\"down\", \"error\": \"no route\"")));
    }

    @Test
    void aPlanWithOnlyThisSiteUnlinksItOnce() {
        String alone = "sites: {name: eu, plan: {prefixes: {}, sites: {eu: ['http://eu']}}}";
        assertEquals("PlanWaiting", run(alone, ACTIVE).reason());
        assertEquals("Unlinked", run(alone, NONE).reason());
        assertEquals(List.of("read", "apply", "read"), calls);
    }

    @Test
    void warnsOfARemovedSectionUntilTheSiteHasLeft() {
        assertEquals("SpecRemoved", run("", ACTIVE).reason());
        assertTrue(sites("", NONE).reconcile(true, true).isEmpty());
        assertEquals(1, problems.size());
        assertEquals(List.of("read", "read"), calls);
    }
}
