package io.trivet.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.ColorScheme;
import java.io.File;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Opens pages in the installed Chromium, and records their errors and their requests to other hosts. */
final class Chromium implements AutoCloseable {
    /**
     * Chromium logs every failed request. Missing keys, failed preconditions and overload are expected. The page also
     * asks for the sites, the quotas, the activity and the diagnosis during faults.
     */
    private static final Map<String, String> EXPECTED_FAILURES = Map.ofEntries(
            Map.entry("/v1/kv/", "status of 4"),
            Map.entry("/v1/history/", "Failed to load resource"),
            Map.entry("/v1/watch?", "status of 4"),
            Map.entry("/v1/diagnosis", "Failed to load resource"),
            Map.entry("/v1/activity", "Failed to load resource"),
            Map.entry("/v1/sites", "Failed to load resource"),
            Map.entry("/v1/quotas", "Failed to load resource"),
            Map.entry("/v1/whoami", "status of 503"),
            Map.entry("/console/events", "status of 503"),
            Map.entry("", "status of 401"));

    private final Playwright playwright =
            Playwright.create(new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    private final Browser browser = playwright
            .chromium()
            .launch(new BrowserType.LaunchOptions()
                    .setExecutablePath(findBrowser())
                    // The sandbox does not work for root in a container. The tests open only Trivet's own pages.
                    .setArgs(List.of("--no-sandbox")));
    private final List<String> problems = new CopyOnWriteArrayList<>();

    private static Path findBrowser() {
        return Optional.ofNullable(System.getenv("BROWSER"))
                .map(Stream::of)
                .orElse(Stream.of("chromium", "chromium-browser", "google-chrome"))
                .flatMap(name -> Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .map(directory -> Path.of(directory).resolve(name)))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        "Chromium was not found. Install it (apt-get install chromium), or set BROWSER to its path."));
    }

    Page open(String url, int width, ColorScheme scheme) {
        Page page = browser.newPage(
                new Browser.NewPageOptions().setViewportSize(width, 900).setColorScheme(scheme));
        page.onConsoleMessage(message -> {
            boolean expected = EXPECTED_FAILURES.entrySet().stream()
                    .anyMatch(failure -> message.location().contains(failure.getKey())
                            && message.text().contains(failure.getValue()));
            if (message.type().equals("error") && !expected) {
                problems.add(message.text() + " (" + message.location() + ")");
            }
        });
        page.onPageError(problems::add);
        page.onRequest(request -> {
            if (!URI.create(request.url()).getHost().equals("127.0.0.1")) {
                problems.add("request to another host: " + request.url());
            }
        });
        page.navigate(url);
        return page;
    }

    /** Returns a window whose tabs share their cookies. Their problems are not recorded. */
    BrowserContext newWindow() {
        return browser.newContext();
    }

    /** Closes the page, and fails if any page has had a problem since the last call. */
    void close(Page page) {
        String toast = page.locator("#toast").textContent();
        page.close();
        List<String> found = List.copyOf(problems);
        problems.clear();
        assertEquals(List.of(), found, "last toast: " + toast);
    }

    @Override
    public void close() {
        playwright.close();
    }
}
