package io.trivet.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the consoles of {@code trivet local --sites 2}. */
final class LinkedSitesConsoleIT {

    @Test
    void aVisitorCausesAConflictAndKeepsOneVersion() throws IOException {
        PlaywrightAssertions.setDefaultAssertionTimeout(ConsoleScreen.TIMEOUT_MILLIS);
        try (ConsoleCluster sites = ConsoleCluster.start("--sites", "2");
                Chromium chromium = new Chromium()) {
            Page eu = chromium.open(sites.url(), 1_280, ColorScheme.LIGHT);
            assertThat(eu.locator(".site-link .pill")).hasText("up");
            eu.click("[data-link=us]");
            assertThat(eu.locator(".site-link .pill")).hasText("down");
            new ConsoleScreen(eu).screenshot("sites-cut");

            Page us = chromium.open(eu.getAttribute(".site-link a", "href"), 420, ColorScheme.DARK);
            assertThat(us.locator("#site-name")).hasText("site us");
            write(eu, "ripe");
            write(us, "sour");
            assertThat(us.locator("[data-link=eu]")).hasText("Reconnect");
            us.click("[data-link=eu]");
            for (Page page : List.of(eu, us)) {
                assertThat(page.locator("[data-version=eu]")).containsText("ripe");
                assertThat(page.locator("[data-version=us]")).containsText("sour");
            }
            for (Page page : List.of(eu, us)) {
                page.click("#breadcrumbs a:text('shared/')");
                page.check("#only-conflicts");
                assertThat(page.locator(".keys li")).hasText(new String[] {"plum2 versions"});
                page.click(".keys a");
                assertThat(page.locator(".conflict")).isVisible();
            }
            new ConsoleScreen(eu).screenshot("sites-conflict");
            new ConsoleScreen(us).screenshot("sites-phone");

            eu.click("[data-version=eu] button");
            for (Page page : List.of(eu, us)) {
                assertThat(page.locator(".conflict")).isHidden();
                assertThat(page.locator("#value")).hasValue("ripe");
                page.click("#breadcrumbs a:text('shared/')");
                assertThat(page.getByText("None of these keys has a conflict.")).isVisible();
                chromium.close(page);
            }
        }
    }

    private static void write(Page page, String value) {
        ConsoleScreen screen = new ConsoleScreen(page);
        screen.showView("keys");
        screen.openKey("shared/plum");
        screen.save(value, "Saved as version");
    }
}
