package io.trivet.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.RequestOptions;
import io.trivet.auth.OidcNames;
import io.trivet.auth.StoredToken;
import io.trivet.auth.User;
import io.trivet.auth.UserDirectory;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UserRole;
import io.trivet.auth.UsersJson;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the console of a cluster that has a users file and no fault server. */
final class ConsoleTokenIT {
    private static final String TOKEN = "laß mich ein, 5 €";

    private static final Optional<List<String>> SHOP = Optional.of(List.of("shop/"));
    private static final Optional<List<String>> OMITTED = Optional.empty();
    private static final UserEntry OPERATOR = entry("admin", TOKEN, UserRole.OPERATOR, OMITTED, OMITTED);
    private static final UserEntry VIEWER =
            entry("a-viewer", "viewer", UserRole.VIEWER, Optional.of(List.of("fruit/")), OMITTED);
    private static final UserEntry CLIENT = entry("shop", "client", UserRole.CLIENT, SHOP, SHOP);
    private static final UserEntry TEAM_LEAD = entry("lead", "lead", UserRole.OPERATOR, SHOP, SHOP);

    private static Path usersFile;
    private static MinimalCluster cluster;
    private static Chromium chromium;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException, InterruptedException {
        PlaywrightAssertions.setDefaultAssertionTimeout(ConsoleScreen.TIMEOUT_MILLIS);
        chromium = new Chromium();
        usersFile = directory.resolve("users.json");
        writeUsers(List.of(OPERATOR, VIEWER, CLIENT, TEAM_LEAD));
        cluster = new MinimalCluster(new JsonObject().put("USERS_FILE", usersFile.toString()));
        cluster.awaitHttp();
    }

    @AfterAll
    static void end() throws IOException {
        chromium.close();
        if (cluster != null) {
            cluster.close();
        }
    }

    private static UserEntry entry(
            String name, String token, UserRole role, Optional<List<String>> read, Optional<List<String>> write) {
        return new UserEntry(
                User.of(name, role, read, write),
                List.of(StoredToken.of(token, Instant.MAX)),
                Optional.empty(),
                OidcNames.NONE);
    }

    private static void writeUsers(List<UserEntry> users) throws IOException {
        Files.writeString(usersFile, UsersJson.format(new UserDirectory(users)));
    }

    private static void openKey(Page page, String key) {
        page.navigate(cluster.url() + "/#keys/" + key);
    }

    /** Sends a request as the operator of the prefix {@code shop/}. */
    private static void sendAsLead(Page page, String method, String target) {
        RequestOptions options = RequestOptions.create().setMethod(method).setHeader("Authorization", "Bearer lead");
        APIResponse response = page.request().fetch(cluster.url() + target, options);
        assertTrue(response.ok(), response::text);
    }

    private static Page open() {
        Page page = chromium.open(cluster.url() + "/", 1_280, ColorScheme.LIGHT);
        enter(page, "another one");
        assertThat(page.locator("#token-refused")).isVisible();
        new ConsoleScreen(page).screenshot("token");
        enter(page, TOKEN);
        new ConsoleScreen(page).awaitHealthy();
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
        assertThat(page.locator("#strip [data-client=w1] .box.g").first()).isVisible();
        openKey(page, "plum");
        assertThat(page.locator("#key-detail")).containsText("appear here immediately");
        page.fill("#value", "ripe");
        page.click("[data-key-act=Save]");
        assertThat(page.locator(".changes")).containsText("version 1: 4 bytes");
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
    void aViewerOnlyReadsUntilTheTokenIsRevoked() throws IOException {
        Page page = open();
        openKey(page, "fruit/fig");
        assertThat(page.locator("#key-detail")).containsText("The key does not exist");
        page.fill("#value", "sweet");
        page.click("[data-key-act=Save]");
        assertThat(page.locator("#key-detail")).containsText("Saved as version 1");

        page.click("#user");
        page.click("#sign-out");
        enter(page, "viewer");
        assertThat(page.locator("#user")).containsText("a-viewer");
        assertThat(page.locator("#value")).hasValue("sweet");
        assertThat(page.locator(".replicas .pill").first()).hasText("All replicas agree");
        assertThat(page.locator("[data-key-act=Save]")).isHidden();
        openKey(page, "plum");
        assertThat(page.locator("#key-detail")).containsText("You may not read this key");

        page.click("nav a[href='#cluster']");
        assertThat(page.locator("#strip")).containsText("only while an operator");
        assertThat(page.locator("#node-load")).containsText("w1");
        assertThat(page.locator("[data-act]")).hasCount(0);
        new ConsoleScreen(page).screenshot("viewer");

        writeUsers(List.of(OPERATOR, CLIENT, TEAM_LEAD));
        assertThat(page.locator("#token-refused")).containsText("revoked");
        enter(page, TOKEN);
        assertThat(page.locator("[data-act='pause w1']")).isVisible();
        chromium.close(page);
    }

    @Test
    void aClientSeesAndChangesOnlyItsOwnPrefix() {
        Page page = open();
        ConsoleScreen screen = new ConsoleScreen(page);
        sendAsLead(page, "PUT", "/v1/history-rules?prefix=shop/config/");
        sendAsLead(page, "POST", "/v1/locks/job?prefix=shop/locks/&lease=1h&owner=Ann");
        screen.pretendQuota("shop/");
        page.click("#user");
        page.click("#sign-out");
        assertThat(page.locator("#token-dialog")).isVisible();
        List<String> urls = new ArrayList<>();
        page.onRequest(request -> urls.add(request.url()));
        enter(page, "client");

        assertThat(page).hasURL(cluster.url() + "/#keys/shop/");
        assertThat(page.locator("nav a:visible")).hasText(new String[] {"Keys", "Locks"});
        assertThat(page.locator("#key-quotas")).containsText("nearly full870 MiB of 1 GiB1,200 (no limit)");
        page.click("#breadcrumbs a");
        assertThat(page.locator(".keys a")).hasText(new String[] {"shop/"});
        restoresAndUndoes(screen);
        openKey(page, "fruit/fig");
        assertThat(page.locator("#key-detail")).containsText("You may not read this key");
        screen.showView("locks");
        assertThat(page.locator("#lock-list tbody")).containsText("shop/locks/jobAnn");

        String allowed = ".*/(console/.*[.](js|css|svg)|v1/(whoami|quotas|kv|watch|history|undo|txn|locks).*)";
        assertEquals(
                List.of(), urls.stream().filter(url -> !url.matches(allowed)).toList());
        chromium.close(page);
    }

    private static void restoresAndUndoes(ConsoleScreen screen) {
        Page page = screen.page();
        screen.openKey("shop/config/limit");
        screen.save("10", "Saved as version 1");
        screen.save("0", "Saved as version 2");
        page.click(".history-version button");
        screen.answer(true);
        assertThat(page.locator("#value")).hasValue("10");
        assertThat(page.locator(".replicas")).isHidden();

        RequestOptions asClient = RequestOptions.create().setHeader("Authorization", "Bearer client");
        String modifiedAt = page.request()
                .get(cluster.url() + "/v1/kv/shop/config/limit", asClient)
                .headers()
                .get("trivet-modified-at");
        sendAsLead(page, "DELETE", "/v1/kv/shop/config/limit");
        page.click("#breadcrumbs a:text('config/')");
        assertThat(page.locator("#key-list")).containsText("This folder has no keys.");
        page.click("#undo-folder");
        screen.enterText(modifiedAt);
        assertThat(page.locator(".undo-plan")).hasText("revive shop/config/limit last changed by lead");
        screen.answer(true);
        assertThat(page.locator(".keys .mono")).hasText("limit");

        sendAsLead(page, "POST", "/v1/kv/shop/config/limit?touch&ttl=1h");
        page.click("#undo-folder");
        screen.enterText(modifiedAt);
        assertThat(page.locator("#confirm code")).containsText("trivet undo --prefix 'shop/config/' --to ");
        screen.answer(false);
        joinsThePagesOfAnUndo(screen);
    }

    /** The second page must be requested with the first page's time, because "10m" would move on. */
    private static void joinsThePagesOfAnUndo(ConsoleScreen screen) {
        Page page = screen.page();
        page.route(url -> url.contains("/v1/undo?"), route -> {
            boolean isSecond = route.request().url().endsWith("to=2030-01-01T00%3A00%3A00Z&after=there");
            String plan = isSecond
                    ? "{'steps': [{'key': 'b', 'action': 'revive', 'transactions': []}]}"
                    : "{'steps': [{'key': 'a', 'action': 'delete', 'transactions': []}],"
                            + " 'to': '2030-01-01T00:00:00Z', 'next': 'there'}";
            route.fulfill(new Route.FulfillOptions().setBody(plan.replace('\'', '"')));
        });
        page.click("#undo-folder");
        screen.enterText("10m");
        assertThat(page.locator(".undo-plan li")).hasText(new String[] {"delete a", "revive b"});
        screen.answer(false);
    }

    @Test
    void keysAndFoldersHaveUrls() {
        Page page = open();
        ConsoleScreen screen = new ConsoleScreen(page);
        screen.showView("keys");
        screen.openKey("tree/ä #?%*/");
        screen.save("green", "Saved as version 1");
        assertThat(page).hasURL(cluster.url() + "/#keys/tree/%C3%A4%20%23%3F%25%2A%2F");
        page.reload();
        assertThat(page.locator("#value")).hasValue("green");
        page.click("#breadcrumbs a:text('tree/')");
        assertThat(page.locator(".keys .folder")).hasText("ä #?%*/");
        page.goBack();
        assertThat(page.locator("#value")).hasValue("green");

        page.fill("#value", "unsaved");
        screen.showView("locks");
        screen.answer(false);
        assertThat(page).hasURL(Pattern.compile("#keys/tree/"));
        assertThat(page.locator("#value")).hasValue("unsaved");
        screen.showView("locks");
        screen.answer(true);
        assertThat(page.locator("#view-locks")).isVisible();
        chromium.close(page);
    }

    @Test
    void aWorkerPointsToTheConsole() {
        Page page = open();
        RequestOptions options = RequestOptions.create().setHeader("Authorization", "Bearer client");
        page.waitForCondition(
                () -> page.request().get(cluster.workerUrl(), options).text().contains("Open " + cluster.url()));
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
