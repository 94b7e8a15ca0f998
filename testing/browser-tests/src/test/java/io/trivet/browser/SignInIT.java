package io.trivet.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.RequestOptions;
import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Signs in with the console and the command line at a real Keycloak, and attacks both. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SignInIT {
    private static final Pattern JWT = Pattern.compile("eyJ[\\w-]+\\.eyJ");
    private static final String USERS = """
            {"users": [
              {"name": "shop", "role": "client", "read": ["shop/"], "write": ["shop/"], "oidc_groups": ["/shop"]},
              {"name": "ads", "role": "operator", "read": ["ads/"], "write": ["ads/"], "oidc_groups": ["/ads"]},
              {"name": "guest", "role": "client", "oidc_groups": ["other::/ads"]},
              {"name": "admins", "role": "operator", "oidc_groups": ["/platform", "platform"]}]}
            """;

    @TempDir
    private static Path home;

    private static Keycloak keycloak;
    private static MinimalCluster cluster;
    private static Chromium chromium;

    private final List<String> requestedUrls = new ArrayList<>();
    private BrowserContext window;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        PlaywrightAssertions.setDefaultAssertionTimeout(ConsoleScreen.TIMEOUT_MILLIS);
        keycloak = new Keycloak();
        cluster = new MinimalCluster(new JsonObject()
                .put(
                        "USERS_FILE",
                        Files.writeString(home.resolve("users.json"), USERS).toString())
                .put("AUDIT_FILE", home.resolve("audit.log").toString())
                .put("OIDC_ISSUER", keycloak.issuer("main"))
                .put("OIDC_AUDIENCE", "trivet")
                .put("OIDC_CLIENT_ID", "trivet")
                .put("OIDC_OTHER_PROVIDERS", "other issuer=" + keycloak.issuer("other") + " audience=trivet"));
        keycloak.start(cluster.url());
        cluster.awaitHttp();
        chromium = new Chromium();
        // The nodes have started before their provider, and pause between two attempts to load its keys.
        try (BrowserContext first = chromium.newWindow()) {
            Waits.awaitInCluster(() -> get(first, "/v1/kv/shop/none", keycloak.token("main", "trivet"))
                                    .status()
                            == 404
                    && get(first, "/v1/whoami", keycloak.token("other", "trivet"))
                            .ok());
        }
    }

    @AfterAll
    static void end() throws IOException {
        keycloak.close();
        cluster.close();
        if (chromium != null) {
            chromium.close();
        }
    }

    @BeforeEach
    void openWindow() {
        window = chromium.newWindow();
        window.onRequest(request -> requestedUrls.add(request.url()));
    }

    @AfterEach
    void noTokenIsInAUrlOrALog() throws IOException {
        window.close();
        for (String text : List.of(
                requestedUrls.toString(), cluster.controllerLog(), Files.readString(home.resolve("audit.log")))) {
            assertFalse(JWT.matcher(text).find(), text);
        }
    }

    @Test
    void theConsoleSignsInRenewsItsTokenAndSharesNoneWithOtherTabs() {
        Page page = signIn("/#keys/ads/banner");
        new ConsoleScreen(page).save("red", "Saved as version");
        assertEquals(cluster.url() + "/#keys/ads/banner", page.url());

        awaitRenewal(page);
        awaitRenewal(page);
        new ConsoleScreen(page).save("blue", "Saved as version");
        assertThat(page.locator(".changes li")).hasCount(2);

        Page tab = open("/");
        assertThat(tab.locator("#user")).hasText("ann");
        assertNotEquals(tokenOf(page), tokenOf(tab));
        assertEquals("{\"trivet-has-signed-in\":\"true\"}", tab.evaluate("JSON.stringify(localStorage)"));

        tab.click("#user");
        // As a member of /ads/platform, Ann must not get the user "admins".
        assertThat(tab.locator("#user-menu li")).hasText(new String[] {"shop, client", "ads, operator"});
        new ConsoleScreen(tab).screenshot("user-menu");
        tab.click("#sign-out");
        assertThat(tab.locator("#sign-in")).isVisible();
        assertThat(tab.locator("#token-input")).isHidden();
        new ConsoleScreen(tab).screenshot("sign-in");
        assertEquals(0, tab.evaluate("sessionStorage.length + localStorage.length"));

        page.click("#user");
        page.click("#switch-account");
        assertThat(page.locator("#password")).isVisible();
    }

    @Test
    void aNewTabAsksIfTheSessionAtTheProviderHasEnded() {
        signIn("/").close();
        window.clearCookies();

        Page tab = open("/");

        tab.waitForCondition(() -> requestedUrls.stream().anyMatch(url -> url.contains("error=login_required")));
        assertThat(tab.locator("#sign-in")).isVisible();
        assertThat(tab.locator("#token-refused")).isHidden();
    }

    @Test
    void aForgedAnswerIsIgnored() {
        Page page = open("/");
        page.click("#sign-in");
        page.waitForSelector("#username");
        String state = page.url().replaceFirst(".*[?&]state=([^&]+).*", "$1");

        for (String query : List.of(
                "state=forged&code=stolen",
                "state=forged&error=x&error_description=Call+me",
                "state=" + state + "&code=stolen&iss=" + keycloak.issuer("other"))) {
            page.navigate(cluster.url() + "/?" + query);
            assertThat(page.locator("#token-refused"))
                    .hasText("This tab has not started that sign-in, so it was ignored.");
            assertEquals(cluster.url() + "/", page.url());
        }
        assertTrue(requestedUrls.stream().noneMatch(url -> url.endsWith("/token")), requestedUrls::toString);
    }

    @Test
    void theConsoleGoesToNoOtherSite() {
        Page page = open("/");
        String discovery = JsonObject.of(
                        "issuer", keycloak.issuer("main"), "authorization_endpoint", "https://evil.example/")
                .encode();
        page.route(
                "**/openid-configuration",
                route -> route.fulfill(new Route.FulfillOptions()
                        .setHeaders(Map.of("Access-Control-Allow-Origin", "*"))
                        .setBody(discovery)));
        page.click("#sign-in");
        assertThat(page.locator("#token-refused")).containsText("has no authorization_endpoint at");

        assertTrue(signIn("/?next=//evil.example#//evil.example").url().startsWith(cluster.url() + "/#"));
    }

    @Test
    void aTokenCountsOnlyForItsProviderAndAudience() throws IOException, InterruptedException {
        APIResponse ofWiki = get(window, "/v1/whoami", keycloak.token("main", "wiki"));
        assertEquals(401, ofWiki.status());
        assertTrue(ofWiki.text().contains("'aud'"), ofWiki.text());

        Page page = open("/");
        page.click("#token-form summary");
        page.fill("#token-input", keycloak.token("other", "trivet"));
        page.press("#token-input", "Enter");
        assertThat(page.locator("#user")).hasText("other::ann");
    }

    @Test
    void theCommandLineSignsInRenewsItsTokenAndSignsOut() throws Exception {
        assertTrue(trivet(5, "get shop/a").contains("run 'trivet login'"));
        login();

        trivet(0, "history keep ads/config/");
        trivet(0, "put shop/a 1");
        trivet(0, "put ads/config/a 1");
        assertTrue(trivet(0, "history ads/config/a").contains("put by ads (ann)"));
        String identity = trivet(0, "whoami");
        assertTrue(identity.matches("(?s).*Signed in as ann.*User +shop.*User +ads.*"), identity);

        JsonObject before = savedLogin();
        Waits.awaitThat(() -> System.currentTimeMillis() > before.getLong("expires_at"));
        // Without their lock, these two would use the same refresh token.
        Process other = launch("other.out", "get shop/a");
        trivet(0, "get shop/a");
        finish(0, other, "other.out");
        String refreshToken = savedLogin().getString("refresh_token");
        assertNotEquals(before.getString("refresh_token"), refreshToken);

        trivet(0, "logout");
        trivet(5, "get shop/a");
        assertEquals(
                "invalid_grant",
                keycloak.requestTokens("main", "trivet", "grant_type=refresh_token&refresh_token=" + refreshToken)
                        .getString("error"));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void sessionsOutlastTheProvider() {
        Page page = signIn("/#keys/shop/outage");
        Page signedOut = chromium.newWindow().newPage();
        signedOut.navigate(cluster.url());

        keycloak.close();

        page.waitForRequest("**/openid-configuration", () -> {});
        new ConsoleScreen(page).save("still here", "Saved as version");
        signedOut.click("#sign-in");
        assertThat(signedOut.locator("#token-refused")).containsText(keycloak.issuer("main") + " cannot be reached");
    }

    private Page open(String path) {
        Page page = window.newPage();
        page.navigate(cluster.url() + path);
        return page;
    }

    private Page signIn(String path) {
        Page page = open(path);
        page.click("#sign-in");
        enterPassword(page);
        assertThat(page.locator("#user")).hasText("ann");
        return page;
    }

    private static void enterPassword(Page page) {
        page.fill("#username", "ann");
        page.fill("#password", Keycloak.PASSWORD);
        page.click("#kc-login");
    }

    private static Object tokenOf(Page page) {
        return page.evaluate("JSON.parse(sessionStorage.getItem('trivet-session')).token");
    }

    private static void awaitRenewal(Page page) {
        Object old = tokenOf(page);
        page.waitForCondition(() -> !old.equals(tokenOf(page)));
    }

    private static APIResponse get(BrowserContext from, String path, String token) {
        return from.request()
                .get(cluster.url() + path, RequestOptions.create().setHeader("Authorization", "Bearer " + token));
    }

    private void login() throws IOException, InterruptedException {
        Process login = launch("login.out", "login");
        Matcher link = Pattern.compile("Open (\\S+) and").matcher("");
        Waits.awaitInCluster(
                () -> link.reset(Files.readString(home.resolve("login.out"))).find() || !login.isAlive());
        assertTrue(login.isAlive(), Files.readString(home.resolve("login.out")));
        Page page = window.newPage();
        page.navigate(link.group(1));
        enterPassword(page);
        page.click("[name=accept]");
        assertTrue(finish(0, login, "login.out").contains("Signed in as ann: shop, ads"));
    }

    private static JsonObject savedLogin() throws IOException {
        return new JsonArray(Files.readString(home.resolve("trivet/logins.json"))).getJsonObject(0);
    }

    private static String trivet(int exitCode, String line) throws IOException, InterruptedException {
        return finish(exitCode, launch("trivet.out", line), "trivet.out");
    }

    private static Process launch(String output, String line) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        TestRun.INSTALLATION.resolve("bin/trivet").toString())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve(output).toFile());
        builder.command().addAll(List.of((line + " --timeout 30s --url " + cluster.url()).split(" ")));
        builder.environment().keySet().removeIf(name -> name.startsWith("TRIVET_"));
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        return builder.start();
    }

    private static String finish(int exitCode, Process process, String output)
            throws IOException, InterruptedException {
        boolean ended = process.waitFor(1, TimeUnit.MINUTES);
        process.destroyForcibly();
        String text = Files.readString(home.resolve(output));
        assertTrue(ended && process.exitValue() == exitCode, text);
        return text;
    }
}
