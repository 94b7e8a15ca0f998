package io.trivet.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.RequestOptions;
import com.microsoft.playwright.options.SelectOption;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What becomes of a value that others have stored when somebody opens and saves it in the console. */
final class ValueEditorTest {
    private static final String KEY = "table";

    private static MinimalCluster cluster;
    private static Chromium chromium;

    private Page page;
    private ConsoleScreen screen;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        PlaywrightAssertions.setDefaultAssertionTimeout(ConsoleScreen.PATIENCE);
        chromium = new Chromium();
        cluster = new MinimalCluster(new JsonObject());
        cluster.awaitAnswer();
    }

    @AfterAll
    static void end() throws IOException {
        chromium.close();
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void look() {
        page = chromium.open(cluster.url() + "/", 1_280, ColorScheme.LIGHT);
        screen = new ConsoleScreen(page);
        screen.awaitHeadline("All is well.");
        screen.go("keys");
    }

    @AfterEach
    void nothingWentWrong() {
        chromium.close(page);
    }

    private static String address() {
        return cluster.url() + "/v1/kv/" + KEY;
    }

    private void store(String type, String value) {
        store(type, value.getBytes(StandardCharsets.UTF_8));
    }

    private void store(String type, byte[] value) {
        RequestOptions terms = RequestOptions.create()
                .setQueryParam("ttl", "1h")
                .setHeader("Content-Type", type)
                .setData(value);
        assertTrue(page.request().put(address(), terms).ok());
    }

    /** Another client lets it live for so long from now on, which leaves its ETag. */
    private void touch(String ttl) {
        assertTrue(page.request().post(address() + "?touch&ttl=" + ttl).ok());
    }

    private Locator said() {
        return page.locator("#key-detail .said");
    }

    @Test
    void keepsItsTypeItsLineEndsAndItsTimeToLive() {
        store("text/csv", "a\r\nb");
        screen.openKey(KEY);
        assertThat(page.locator("#value")).hasValue("a\nb");
        screen.save("Save", "a\nc", "Saved as version");
        APIResponse saved = page.request().get(address());
        assertEquals("a\r\nc", saved.text());
        assertEquals("text/csv", saved.headers().get("content-type"));
        assertTrue(saved.headers().containsKey("trivet-expires-at"));
    }

    @Test
    void cannotBeSavedWhenItIsNoText() {
        store("text/csv", new byte[] {(byte) 0xff, 0});
        screen.openKey(KEY);
        assertThat(said()).containsText("binary, 2 bytes");
        assertThat(page.locator("[data-key-act=Save]")).isDisabled();
    }

    @Test
    void cannotBeSavedWhenItsTypeNamesAnotherCharset() {
        store("text/plain; charset=iso-8859-1", "a");
        screen.openKey(KEY);
        assertThat(said()).containsText("Its charset is iso-8859-1");
        assertThat(page.locator("[data-key-act=Save]")).isDisabled();
    }

    /** A worker that has no copy knows neither its type nor how long it lives. */
    @Test
    void cannotBeSavedOverWhatOneWorkerLacks() {
        store("text/csv", "a");
        screen.openKey(KEY);
        page.route(url -> url.contains("consistency=local"), route -> route.fulfill(gone()));
        page.selectOption("#from", new SelectOption().setIndex(1));
        page.click("#key-detail form button");
        assertThat(said()).containsText("This worker has nothing of it.");
        assertThat(page.locator("[data-key-act=Save]")).isDisabled();
    }

    private static Route.FulfillOptions gone() {
        return new Route.FulfillOptions().setStatus(404).setBody("{}");
    }

    /** "Unchanged" would be what nobody has seen. */
    @Test
    void isNotTakenForSeenWhenSomebodyTypedWhileItWasRead() {
        store("text/csv", "a");
        screen.openKey(KEY);
        List<Route> held = new ArrayList<>();
        // Those of a route that has had its times go on by themselves.
        page.route(address(), route -> {
            if (held.isEmpty()) {
                held.add(route);
            } else {
                route.resume();
            }
        });
        page.click("#key-detail form button");
        page.waitForCondition(() -> !held.isEmpty());
        page.fill("#value", "typed");
        held.get(0).resume();
        assertThat(said()).containsText("not shown, since you have typed");
        assertThat(page.locator("#value")).hasValue("typed");
        assertThat(page.locator("[data-key-act='Save if unchanged']")).isDisabled();
        page.click("[data-key-act=Save]");
        assertThat(said()).containsText("Saved as version");
        assertThat(page.locator("[data-key-act='Save if unchanged']")).isEnabled();
    }

    @Test
    void isCalledUtf8WhenItWasAscii() {
        store("text/plain; charset=us-ascii", "a");
        screen.openKey(KEY);
        screen.save("Save", "ä", "Saved as version");
        APIResponse saved = page.request().get(address());
        assertEquals("ä", saved.text());
        assertEquals("text/plain; charset=utf-8", saved.headers().get("content-type"));
    }

    @Test
    void livesAsLongAsAnotherHasSaidMeanwhile() {
        store("text/csv", "a");
        screen.openKey(KEY);
        touch("5h");
        screen.save("Save if unchanged", "b", "Saved as version");
        String expiry = page.request().get(address()).headers().get("trivet-expires-at");
        assertTrue(Instant.parse(expiry).isAfter(Instant.now().plus(Duration.ofHours(4))), expiry);
    }

    @Test
    void isStillThereToBeCreatedWhenItsTimeWasOver() {
        store("text/csv", "a");
        screen.openKey(KEY);
        touch("1ms");
        screen.save("Save", "typed", "'Create' makes it anew");
        page.click("#key-detail form button");
        assertThat(said()).hasText("There is no value.");
        assertThat(page.locator("#value")).hasValue("typed");
        page.click("[data-key-act=Create]");
        assertThat(said()).containsText("Saved as version");
        assertEquals("typed", page.request().get(address()).text());
    }

    @Test
    void canBeSavedAgainAfterADoubleClick() {
        store("text/csv", "a");
        screen.openKey(KEY);
        Locator save = page.locator("[data-key-act='Save if unchanged']");
        save.focus();
        save.evaluate("button => { button.click(); button.click(); }");
        assertThat(said()).containsText("Saved as version");
        assertThat(save).isFocused();
        screen.save("Save if unchanged", "b", "Saved as version");
    }
}
