package io.trivet.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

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
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the console of a cluster that has a users file and no fault server. */
final class ConsoleTokenIT {
    private static final String TOKEN = "laß mich ein, 5 €";

    private static final UserEntry OPERATOR = entry(UserRole.OPERATOR, TOKEN, Optional.empty());
    private static final UserEntry VIEWER = entry(UserRole.VIEWER, "viewer", Optional.of(List.of("fruit/")));
    private static final UserEntry CLIENT = entry(UserRole.CLIENT, "client", Optional.empty());

    private static Path usersFile;
    private static MinimalCluster cluster;
    private static Chromium chromium;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException, InterruptedException {
        PlaywrightAssertions.setDefaultAssertionTimeout(ConsoleScreen.TIMEOUT_MILLIS);
        chromium = new Chromium();
        usersFile = directory.resolve("users.json");
        writeUsers(List.of(OPERATOR, VIEWER, CLIENT));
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

    private static UserEntry entry(UserRole role, String token, Optional<List<String>> read) {
        return new UserEntry(
                User.of("a-" + role.text(), role, read, Optional.empty()),
                List.of(StoredToken.of(token, Instant.MAX)),
                Optional.empty(),
                OidcNames.NONE);
    }

    private static void writeUsers(List<UserEntry> users) throws IOException {
        Files.writeString(usersFile, UsersJson.format(new UserDirectory(users)));
    }

    private static void openKey(Page page, String key) {
        page.click("nav a[href='#keys']");
        page.fill("#new-key", key);
        page.press("#new-key", "Enter");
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
    void aViewerOnlyReadsUntilTheTokenIsRevoked() throws IOException {
        Page page = open();
        openKey(page, "fruit/fig");
        assertThat(page.locator("#key-detail")).containsText("The key does not exist");
        page.fill("#value", "sweet");
        page.click("[data-key-act=Save]");
        assertThat(page.locator("#key-detail")).containsText("Saved as version 1");

        page.click("#user");
        enter(page, "client");
        assertThat(page.locator("#token-refused")).containsText("needs the role viewer or operator");
        enter(page, "viewer");
        assertThat(page.locator("#user")).containsText("a-viewer");
        assertThat(page.locator("#prefix")).hasValue("fruit/");
        page.click("#key-list .keys button");
        assertThat(page.locator("#value")).hasValue("sweet");
        assertThat(page.locator(".replicas .pill").first()).hasText("All replicas agree");
        assertThat(page.locator("[data-key-act=Save]")).isHidden();
        openKey(page, "plum");
        assertThat(page.locator("#key-detail")).containsText("You may not read this key");

        page.click("nav a[href='#cluster']");
        assertThat(page.locator("#strip")).containsText("only while an operator");
        assertThat(page.locator("#nodes button:visible")).hasCount(0);
        new ConsoleScreen(page).screenshot("viewer");

        writeUsers(List.of(OPERATOR, CLIENT));
        assertThat(page.locator("#token-refused")).containsText("revoked");
        enter(page, TOKEN);
        assertThat(page.locator("[data-act='pause w1']")).isVisible();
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
