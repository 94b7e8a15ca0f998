package io.trivet.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the console of a cluster that requires a token and has no fault server. */
final class ConsoleTokenTest {
    private static final String TOKEN = "laß mich ein, 5 €";

    private static MinimalCluster cluster;
    private static Chromium chromium;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        PlaywrightAssertions.setDefaultAssertionTimeout(ConsoleScreen.TIMEOUT_MILLIS);
        chromium = new Chromium();
        cluster = new MinimalCluster(new JsonObject().put("TOKEN", TOKEN));
        cluster.awaitHttp();
    }

    @AfterAll
    static void end() throws IOException {
        chromium.close();
        if (cluster != null) {
            cluster.close();
        }
    }

    private static Page open() {
        Page page = chromium.open(cluster.url() + "/", 1_280, ColorScheme.LIGHT);
        enter(page, "another one");
        assertThat(page.locator("#token-refused")).isVisible();
        new ConsoleScreen(page).screenshot("token");
        enter(page, TOKEN);
        assertThat(page.locator("#headline")).hasText("The cluster is healthy.");
        return page;
    }

    private static void enter(Page page, String token) {
        page.fill("#token-input", token);
        page.press("#token-input", "Enter");
    }

    @Test
    void asksForTheTokenOnceAndUsesItInEveryPanel() {
        Page page = open();
        new ConsoleScreen(page).awaitSeconds(2);
        page.click("nav a[href='#keys']");
        page.fill("#new-key", "plum");
        page.press("#new-key", "Enter");
        assertThat(page.locator("#key-detail")).containsText("appear here immediately");
        page.fill("#value", "ripe");
        page.click("[data-key-act=Save]");
        assertThat(page.locator(".changes")).containsText("version 1: ripe");
        assertThat(page.locator(".replicas .pill").first()).hasText("All replicas agree");
        assertThat(page.locator("#key-list .keys")).containsText("plum");
        page.click("nav a[href='#status']");
        assertThat(page.locator("#rates")).containsText("PUT /v1/kv/{key}");
        page.reload();
        assertThat(page.locator("#live")).hasText("live from c1");
        assertThat(page.locator("#token-dialog")).isHidden();
        chromium.close(page);
    }

    @Test
    void skipsAPageOfProbeKeys() {
        Page page = open();
        page.route(url -> url.contains("/v1/kv?"), route -> {
            String keys = route.request().url().contains("after=there")
                    ? "{'keys': [{'key': 'plum'}]}"
                    : "{'keys': [{'key': 'trivet-console/1'}], 'next': 'there'}";
            route.fulfill(new Route.FulfillOptions().setBody(keys.replace('\'', '"')));
        });
        page.click("nav a[href='#keys']");
        assertThat(page.locator("#key-list .keys")).containsText("plum");
        chromium.close(page);
    }

    @Test
    void showsCommandsWithoutAFaultServer() {
        Page page = open();
        page.click("[data-act='pause w1']");
        assertThat(page.locator("#nodes .command code")).hasText("docker compose pause w1");
        page.click("[data-act='pause pg1']");
        assertThat(page.locator("#nodes .command code")).hasText("docker compose pause pg1");
        chromium.close(page);
    }
}
