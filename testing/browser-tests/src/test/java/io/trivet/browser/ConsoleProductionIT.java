package io.trivet.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the console of a node with both roles. The browser's connections go to the node's event loops in turn. */
final class ConsoleProductionIT {
    private Page page;
    private ConsoleScreen screen;
    private String url;

    @Test
    void changesNothingUnasked() throws IOException {
        PlaywrightAssertions.setDefaultAssertionTimeout(ConsoleScreen.TIMEOUT_MILLIS);
        try (MinimalCluster cluster = new MinimalCluster();
                Chromium chromium = new Chromium()) {
            cluster.awaitHttp();
            url = cluster.url();
            page = chromium.open(url, 1_280, ColorScheme.LIGHT);
            screen = new ConsoleScreen(page);
            page.waitForCondition(
                    () -> page.request().get(url + "/health/ready").ok(),
                    new Page.WaitForConditionOptions().setTimeout(ConsoleScreen.TIMEOUT_MILLIS));
            runsTestClientsOnlyOnRequest();
            asksBeforeADrain();
            showsTheDiagnosis();
            formatsJsonAndAsksBeforeADeletion();
            releasesALock();
            chromium.close(page);
        }
    }

    private void runsTestClientsOnlyOnRequest() {
        assertThat(page.locator("#strip")).containsText("only while an operator wants them");
        assertThat(page.locator("#strip button")).isVisible();
        assertThat(page.locator("#tour-open")).isHidden();
        assertThat(page.locator("#nodes-title")).hasText("Nodes");
        assertFalse(page.request().get(url + "/v1/kv").text().contains("trivet-console"));
        page.click("#strip button");
        assertThat(page.locator("#strip .cells .box.g").first()).isVisible();
        page.click("#strip button");
        assertThat(page.locator("#strip .cells")).hasCount(0);
    }

    private void asksBeforeADrain() {
        List<String> drains = new ArrayList<>();
        page.route("**/drain", route -> {
            drains.add(route.request().url());
            route.fulfill();
        });
        screen.press("drain w1");
        screen.answer(false);
        screen.press("drain w1");
        assertEquals(List.of(), drains);
        screen.answer(true);
        page.waitForCondition(() -> !drains.isEmpty());
    }

    private void showsTheDiagnosis() {
        page.click("#doctor-link");
        assertThat(page.locator("#findings")).containsText("Each partition has only 1 replica.");
        assertThat(page.locator("#controllers tbody")).containsText("w1servingactive");
        assertThat(page.locator("#workers tbody")).containsText("GiB");
        screen.screenshot("production");
    }

    private void formatsJsonAndAsksBeforeADeletion() {
        String json = "{\"id\":12345678901234567890,\"a, \\\"{\":[]}";
        screen.showView("keys");
        screen.openKey("order");
        screen.save(json, "Saved as version 1");
        assertEquals("{\n  \"id\": 12345678901234567890,\n  \"a, \\\"{\": []\n}", page.textContent(".formatted pre"));
        page.click("[data-key-act=Delete]");
        screen.answer(false);
        assertThat(page.locator("#key-detail .message")).containsText("Saved as version 1");
        assertEquals(json, page.request().get(url + "/v1/kv/order").text());
    }

    private void releasesALock() {
        assertTrue(page.request()
                .post(url + "/v1/locks/jobs/nightly?lease=1h&owner=Ann")
                .ok());
        screen.showView("locks");
        page.click("#lock-list tbody button");
        assertThat(page.locator("#confirm")).containsText("Ann");
        screen.answer(true);
        assertThat(page.locator("#lock-list")).containsText("Nobody holds a lock.");
    }
}
