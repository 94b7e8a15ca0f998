package io.trivet.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.IsInViewportOptions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import io.trivet.fixture.TestRun;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests every panel of the console. The tests share one cluster and run in order. Each undoes its faults. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ConsoleIT {
    private static final int CELLS_OF_THE_RING = 3 * 128;
    private static final int DESKTOP = 1_280;
    private static final int PHONE = 390;
    private static final List<String> VIEWS = List.of("cluster", "keys", "locks", "status");
    /** The number of client-seconds that may go unserved. A small machine struggles with a cluster plus a browser. */
    private static final int TOLERATED = TestRun.LONG ? 0 : 25;

    private static ConsoleCluster cluster;
    private static Chromium chromium;
    private static DiskStallMonitor disk;

    private Page page;
    private ConsoleScreen screen;

    @BeforeAll
    static void start() throws IOException {
        PlaywrightAssertions.setDefaultAssertionTimeout(ConsoleScreen.TIMEOUT_MILLIS);
        chromium = new Chromium();
        disk = new DiskStallMonitor();
        cluster = ConsoleCluster.start();
    }

    @AfterAll
    static void end() throws IOException {
        chromium.close();
        disk.close();
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void open() {
        openPage(DESKTOP, ColorScheme.LIGHT);
    }

    @AfterEach
    void closePageAndCheckErrors() {
        chromium.close(page);
    }

    /** Close the previous page first, because each open page costs a fifth of a CPU core. */
    private void openPage(int width, ColorScheme scheme) {
        page = chromium.open(cluster.url(), width, scheme);
        screen = new ConsoleScreen(page);
    }

    @Test
    @Order(1)
    void showsThreeReplicasPerPartitionAndTheStateOfEachNode() {
        assertThat(page.locator(".ring .cell")).hasCount(CELLS_OF_THE_RING);
        List.of("c1", "w1", "w2", "w3", "w4").forEach(name -> screen.awaitState(name, "serving"));
        screen.awaitHealthy();
        assertThat(page.locator("#recent-events"))
                .containsText("The cluster is available: 128 partitions on 4 workers.");
    }

    @Test
    @Order(2)
    void showsRealRequestsAsArrows() {
        screen.await("document.querySelectorAll('.ring .arrow').length > 0");
    }

    @Test
    @Order(3)
    void aPauseFromThePageLeavesTheStripGreen() {
        screen.awaitSeconds(10);
        screen.press("pause w2");
        screen.awaitState("w2", "paused");
        assertThat(page.locator("#headline")).hasText("w2 is paused. All keys are available.");
        assertThat(page.locator(".mark-at")).containsText("pause w2");
        screen.awaitSeconds(26);
        screen.screenshot("paused");
        assertThat(page.locator(".cells").last()).isInViewport(new IsInViewportOptions().setRatio(1));
        assertServed();
        screen.press("unpause w2");
        screen.awaitState("w2", "serving");
        assertThat(page.locator("#recent-events"))
                .containsText(Pattern.compile("w2 stopped answering; .*nothing was lost"));
        assertThat(page.locator("[data-chart=Latency] .failover")).isVisible();
    }

    private void assertServed() {
        List<String> rows = screen.rowsOfTheStrip();
        long without = rows.stream().mapToLong(ConsoleIT::unexplained).sum();
        assertTrue(without <= TOLERATED, () -> without + " client-seconds without a success: " + rows);
        assertTrue(rows.stream().noneMatch(row -> row.contains("w")), () -> "stale read: " + rows);
    }

    private static long unexplained(String row) {
        return IntStream.range(0, row.length())
                .filter(i -> row.charAt(i) == 'r' && !disk.stalledAround(row.length() - i))
                .count();
    }

    @Test
    @Order(4)
    void resumesTheControllerThatServesThePage() {
        screen.awaitState("c1", "serving");
        screen.press("pause c1");
        screen.awaitState("c1", "paused");
        assertThat(page.locator("#live")).hasText("c1 does not answer");
        screen.press("unpause c1");
        screen.awaitState("c1", "serving");
        assertThat(page.locator("#live")).hasText("live from c1");
    }

    @Test
    @Order(5)
    void writesAndReadsAKeyAndComparesItsReplicas() {
        screen.awaitHealthy();
        screen.showView("keys");
        String markup = "<img src=x onerror=alert(1)>";
        screen.openKey(markup);
        screen.save(markup, "Saved as version 1");
        assertThat(page.locator("[data-replica]")).hasCount(3);
        assertThat(page.locator(".replicas .pill").first()).hasText("All replicas agree");
        assertThat(page.locator("#key-list .keys")).containsText(markup);
        screen.save("2", "Saved as version 2");
        assertThat(page.locator("#key-list .keys")).containsText("version 2");
        page.selectOption("#from", page.locator("[data-replica]").first().getAttribute("data-replica"));
        page.click(".replicas button");
        assertThat(page.locator("#key-detail .message")).containsText("possibly stale");
        assertThat(page.locator("#value")).hasValue("2");
        screen.screenshot("keys");
        page.click("[data-key-act=Delete]");
        screen.answer(true);
        assertThat(page.locator("#key-detail .message")).hasText("Deleted.");
    }

    @Test
    @Order(6)
    void showsChangesByAnyClient() {
        screen.showView("keys");
        screen.openKey("watched");
        assertThat(page.locator("#key-detail")).containsText("Changes by any client appear here immediately");
        screen.save("from the page", "Saved as version 1");
        assertThat(latestChange()).containsText("version 1: 13 bytes");
        page.fill("#value", "too late");
        cluster.put("watched", "from outside");
        assertThat(latestChange()).containsText("version 2: 12 bytes");
        screen.save("too late", "Nothing was saved");
        assertThat(page.locator(".edit-conflict pre")).hasText("from outside");
        assertThat(page.locator(".replicas .pill").first()).hasText("All replicas agree");
        String leader = page.locator(".replica").filter(leads()).getAttribute("data-replica");
        cluster.run("pause", leader);
        cluster.put("watched", "while its leader is frozen");
        assertThat(latestChange()).containsText("version 3: 26 bytes");
        assertThat(page.locator(".replicas .pill").first()).containsText(leader + " does not answer; the others agree");
        screen.screenshot("changes");
        cluster.run("unpause", leader);
        assertThat(page.locator(".replicas .pill").first()).hasText("All replicas agree");
        page.click("[data-key-act=Delete]");
        screen.answer(true);
        assertThat(latestChange()).containsText("deleted");
    }

    private Locator latestChange() {
        return page.locator(".changes li").first();
    }

    private static Locator.FilterOptions leads() {
        return new Locator.FilterOptions().setHasText("leads");
    }

    @Test
    @Order(7)
    void showsNodesRatesAndEvents() {
        screen.showView("status");
        assertThat(page.locator("#node-table tbody tr")).hasCount(5);
        assertThat(page.locator("#rates")).containsText("PUT /v1/kv/{key}");
        assertThat(page.locator("#timeline li").first()).isVisible();
    }

    @Test
    @Order(8)
    void fitsDesktopAndPhoneInBothThemes() {
        for (int width : List.of(DESKTOP, PHONE)) {
            for (ColorScheme scheme : List.of(ColorScheme.LIGHT, ColorScheme.DARK)) {
                page.close();
                openPage(width, scheme);
                screen.awaitState("w1", "serving");
                VIEWS.forEach(view -> fits(view, width, scheme));
            }
        }
    }

    private void fits(String view, int width, ColorScheme scheme) {
        screen.showView(view);
        assertThat(page.locator("#view-" + view + " h1")).isVisible();
        assertEquals(width, page.evaluate("document.documentElement.scrollWidth"), view + " is too wide");
        screen.screenshot(view + "-" + width + "-" + scheme.name().toLowerCase(Locale.ROOT));
    }

    @Test
    @Order(9)
    void refreshesAnOutdatedFaultServerKey() {
        screen.reloadWithAnOldKey();
        assertThat(page.locator("[data-act=\"pause w1\"]")).isVisible();
    }

    @Test
    @Order(10)
    void canBeUsedByKeyboardAlone() {
        screen.awaitState("w1", "serving");
        page.focus("[data-act=\"pause w1\"]");
        page.keyboard().press("Enter");
        screen.awaitState("w1", "paused");
        assertThat(page.locator("[data-act=\"unpause w1\"]")).isFocused();
        page.keyboard().press("Enter");
        screen.awaitState("w1", "serving");
        assertThat(page.locator("[data-node=w1] .actions")).isFocused();
        screen.showView("status");
        page.focus(".skip");
        page.keyboard().press("Enter");
        assertThat(page.locator("#main")).isFocused();
        assertThat(page.locator("#view-status")).isVisible();
    }

    @Test
    @Order(11)
    void addsAWorkerAndDrainsIt() {
        screen.recordMoves();
        screen.press("add");
        screen.awaitRecordedMove("→ w5");
        screen.screenshot("moving");
        screen.awaitState("w5", "serving");
        screen.awaitHealthy();
        screen.recordMoves();
        screen.press("drain w5");
        screen.answer(true);
        screen.awaitRecordedMove("w5 →");
        screen.awaitState("w5", "drained");
        assertThat(page.locator("[data-node=w5]")).containsText("no replicas");
        assertThat(page.locator("#recent-events")).containsText("w5 is drained: it holds no replicas.");
        screen.recordMoves();
        screen.press("undrain w5");
        screen.awaitRecordedMove("→ w5");
        screen.awaitState("w5", "serving");
        assertServed();
        cluster.run("remove", "w5", "--yes");
        screen.awaitHealthy();
    }

    @Test
    @Order(12)
    void reportsTooManyOpenPages() throws IOException {
        page.close();
        ExtraViewers viewers = ExtraViewers.connectTo(cluster.url());
        openPage(DESKTOP, ColorScheme.LIGHT);
        screen.awaitHeadline(
                "The limit 'console-pages' is reached. Too many console pages are open. Close one and try again.");
        assertThat(page.locator("#live")).hasText("not live");
        viewers.disconnect();
        screen.awaitHealthy();
    }

    @Test
    @Order(13)
    void theTourLeadsThroughAllSixSteps() {
        screen.awaitSeconds(8);
        page.click("#tour-open");
        for (int step = 1; step <= 6; step++) {
            assertThat(page.locator("#tour .step")).hasText("Step " + step + " of 6");
            if (page.locator("[data-tour=act]").count() > 0) {
                page.click("[data-tour=act]");
            }
            screen.await("[...document.querySelectorAll('#tour .check')].every(check => check.matches('.passed'))");
            screen.screenshot("tour-" + step);
            page.click("[data-tour=next]");
        }
        assertThat(page.locator("#tour")).isHidden();
        assertServed();
    }
}
