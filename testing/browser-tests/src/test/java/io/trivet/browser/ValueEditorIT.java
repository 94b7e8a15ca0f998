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
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that editing a value in the console preserves everything that the user did not change. */
final class ValueEditorIT {
    private static final String KEY = "table";

    private static MinimalCluster cluster;
    private static Chromium chromium;

    private Page page;
    private ConsoleScreen screen;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        PlaywrightAssertions.setDefaultAssertionTimeout(ConsoleScreen.TIMEOUT_MILLIS);
        chromium = new Chromium();
        cluster = new MinimalCluster(new JsonObject());
        cluster.awaitHttp();
    }

    @AfterAll
    static void end() throws IOException {
        chromium.close();
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void openPage() {
        page = chromium.open(cluster.url() + "/", 1_280, ColorScheme.LIGHT);
        screen = new ConsoleScreen(page);
        screen.awaitHealthy();
        screen.showView("keys");
    }

    @AfterEach
    void closePageAndCheckErrors() {
        chromium.close(page);
    }

    private static String address() {
        return cluster.url() + "/v1/kv/" + KEY;
    }

    private void store(String type, String value) {
        store(type, value.getBytes(StandardCharsets.UTF_8));
    }

    private void store(String type, byte[] value) {
        RequestOptions options = RequestOptions.create()
                .setQueryParam("ttl", "1h")
                .setHeader("Content-Type", type)
                .setData(value);
        assertTrue(page.request().put(address(), options).ok());
    }

    /** Changes the TTL from outside the page. The ETag stays the same. */
    private void touch(String ttl) {
        assertTrue(page.request().post(address() + "?touch&ttl=" + ttl).ok());
    }

    private Locator message() {
        return page.locator("#key-detail .message");
    }

    @Test
    void keepsContentTypeLineEndingsAndTtl() {
        store("text/csv", "a\r\nb");
        screen.openKey(KEY);
        assertThat(page.locator("#value")).hasValue("a\nb");
        screen.save("a\nc", "Saved as version");
        APIResponse saved = page.request().get(address());
        assertEquals("a\r\nc", saved.text());
        assertEquals("text/csv", saved.headers().get("content-type"));
        assertTrue(saved.headers().containsKey("trivet-expires-at"));
    }

    @Test
    void findsADeletedKeyAndRestoresAVersion() {
        String address = cluster.url() + "/v1/kv/config/shop";
        screen.openKey("config/shop");
        assertThat(page.locator("#history")).containsText("trivet history keep");
        assertTrue(page.request()
                .put(cluster.url() + "/v1/history-rules?prefix=config/")
                .ok());
        screen.save("open\nlimit 10", "Saved as version 1");
        screen.save("open\nlimit 0", "Saved as version 2");
        assertTrue(page.request().delete(address).ok());

        page.click("#breadcrumbs a:text('config/')");
        page.check("#with-deleted");
        page.click(".keys del");
        Locator versions = page.locator(".history-version");
        assertThat(versions.nth(1).locator("del, ins")).hasText(new String[] {"- limit 10", "+ limit 0"});
        versions.nth(2).locator("button").click();
        page.click("#confirm [value=yes]");
        assertThat(page.locator("#value")).hasValue("open\nlimit 10");
        assertThat(versions.first()).containsText("Undo");
        assertTrue(page.request().delete(address).ok());
    }

    @Test
    void theLocksViewFollowsTheHolders() {
        screen.showView("locks");
        assertThat(page.locator("#lock-list")).containsText("Nobody holds a lock under locks/");
        assertTrue(page.request()
                .post(cluster.url() + "/v1/locks/nightly?lease=1h&owner=Ann")
                .ok());
        assertThat(page.locator("#lock-list tbody")).containsText("nightlyAnn");
    }

    @Test
    void aBinaryValueIsReadOnly() {
        store("text/csv", new byte[] {(byte) 0xff, 0});
        screen.openKey(KEY);
        assertThat(message()).containsText("binary (2 bytes)");
        assertThat(page.locator("[data-key-act=Save]")).isDisabled();
    }

    @Test
    void aValueInAnotherCharsetIsReadOnly() {
        store("text/plain; charset=iso-8859-1", "a");
        screen.openKey(KEY);
        assertThat(message()).containsText("charset is iso-8859-1");
        assertThat(page.locator("[data-key-act=Save]")).isDisabled();
    }

    /** A worker without the key cannot supply its content type or TTL. */
    @Test
    void cannotSaveAfterReadingFromAWorkerWithoutTheKey() {
        store("text/csv", "a");
        screen.openKey(KEY);
        page.route(url -> url.contains("consistency=local"), route -> route.fulfill(gone()));
        page.click(".replicas button");
        assertThat(message()).containsText("This worker does not have the key.");
        assertThat(page.locator("[data-key-act=Save]")).isDisabled();
    }

    private static Route.FulfillOptions gone() {
        return new Route.FulfillOptions().setStatus(404).setBody("{}");
    }

    @Test
    void followsTheChangesOfOtherClients() {
        store("text/csv", "a");
        screen.openKey(KEY);

        store("text/csv", "theirs");
        assertThat(page.locator("#value")).hasValue("theirs");
        screen.save("mine", "Saved as version");

        page.request().delete(address());
        assertThat(message()).containsText("The key was deleted");
        assertThat(page.locator("#value")).hasValue("");
    }

    @Test
    void overwritesAnotherClientsChangeOnlyAfterShowingIt() {
        store("text/csv", "a");
        screen.openKey(KEY);
        page.fill("#value", "mine");
        store("text/csv", "theirs");
        assertThat(message()).containsText("The key has changed since you read it.");
        assertThat(page.locator("#value")).hasValue("mine");

        screen.save("mine", "Nothing was saved");
        assertThat(page.locator(".edit-conflict pre")).hasText("theirs");
        assertEquals("theirs", page.request().get(address()).text());
        screen.screenshot("edit-conflict");

        store("text/plain", "theirs again");
        page.click("[data-key-act=Overwrite]");
        assertThat(page.locator(".edit-conflict pre")).hasText("theirs again");
        page.click("[data-key-act=Overwrite]");
        assertThat(message()).containsText("Saved as version");
        assertThat(page.locator(".edit-conflict")).isHidden();
        APIResponse saved = page.request().get(address());
        assertEquals("mine", saved.text());
        assertEquals("text/plain", saved.headers().get("content-type"));
    }

    @Test
    void keepsAKeyThatAnotherClientCreated() {
        page.request().delete(address());
        screen.openKey(KEY);
        page.fill("#value", "mine");
        page.click("[data-key-act=Reload]");
        page.waitForResponse(address(), () -> screen.answer(true));
        assertThat(message()).containsText("The key does not exist.");
        assertThat(page.locator("#value")).hasValue("mine");
        store("text/csv", "theirs");
        screen.save("mine", "Nothing was saved");
        page.click("[data-key-act='Discard my text']");
        assertThat(page.locator("#value")).hasValue("theirs");
        screen.save("ours", "Saved as version");
    }

    @Test
    void savesBehindAProxyThatWeakensEtags() {
        store("text/csv", "a");
        page.route(address(), route -> {
            APIResponse response = route.fetch();
            Map<String, String> headers = new HashMap<>(response.headers());
            headers.computeIfPresent("etag", (name, etag) -> "W/" + etag);
            route.fulfill(new Route.FulfillOptions().setResponse(response).setHeaders(headers));
        });
        screen.openKey(KEY);
        screen.save("b", "Saved as version");
    }

    @Test
    void typingDuringAReadKeepsTheTextAndTheStoredValue() {
        store("text/csv", "a");
        // Without a watch, the page reads only after the click.
        page.route(url -> url.contains("/v1/watch"), unanswered -> {});
        screen.openKey(KEY);
        store("text/csv", "theirs");
        List<Route> held = new ArrayList<>();
        // Do not use setTimes(1): Playwright resumes the held request when such a route expires.
        page.route(address(), route -> {
            if (held.isEmpty()) {
                held.add(route);
            } else {
                route.resume();
            }
        });
        page.click("[data-key-act=Reload]");
        page.waitForCondition(() -> !held.isEmpty());
        page.fill("#value", "typed");
        held.get(0).resume();
        assertThat(message()).containsText("You typed during the read");
        assertThat(page.locator("#value")).hasValue("typed");
        assertThat(page.locator(".edit-conflict pre")).hasText("theirs");
        screen.save("typed", "Nothing was saved");
    }

    @Test
    void savesAsciiAsUtf8() {
        store("text/plain; charset=us-ascii", "a");
        screen.openKey(KEY);
        screen.save("ä", "Saved as version");
        APIResponse saved = page.request().get(address());
        assertEquals("ä", saved.text());
        assertEquals("text/plain; charset=utf-8", saved.headers().get("content-type"));
    }

    @Test
    void keepsATtlThatAnotherClientChanged() {
        store("text/csv", "a");
        screen.openKey(KEY);
        touch("5h");
        screen.save("b", "Saved as version");
        String expiry = page.request().get(address()).headers().get("trivet-expires-at");
        assertTrue(Instant.parse(expiry).isAfter(Instant.now().plus(Duration.ofHours(4))), expiry);
    }

    @Test
    void keepsTheEditIfTheKeyHasExpired() {
        store("text/csv", "a");
        screen.openKey(KEY);
        page.fill("#value", "typed");
        touch("1ms");
        page.waitForCondition(() -> page.request().get(address()).status() == 404);
        screen.save("typed", "Nothing was saved");
        page.click("[data-key-act='Create again']");
        assertThat(message()).containsText("Saved as version");
        assertEquals("typed", page.request().get(address()).text());
    }

    @Test
    void canBeSavedAgainAfterADoubleClick() {
        store("text/csv", "a");
        screen.openKey(KEY);
        Locator save = page.locator("[data-key-act=Save]");
        save.focus();
        save.evaluate("button => { button.click(); button.click(); }");
        assertThat(message()).containsText("Saved as version");
        assertThat(save).isFocused();
        screen.save("b", "Saved as version");
    }
}
