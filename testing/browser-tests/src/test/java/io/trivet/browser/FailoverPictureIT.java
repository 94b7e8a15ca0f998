package io.trivet.browser;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Records the frames of the README's animation. {@code docs/internals/console.md} says how to join them. */
final class FailoverPictureIT {
    private static final int WIDTH = 1_280;
    private static final int HEIGHT = 920;

    @Test
    void recordsThePauseAndTheReturnOfAWorker() throws IOException {
        PlaywrightAssertions.setDefaultAssertionTimeout(ConsoleScreen.TIMEOUT_MILLIS);
        try (Chromium chromium = new Chromium();
                ConsoleCluster cluster = ConsoleCluster.start()) {
            Page page = chromium.open(cluster.url(), WIDTH, ColorScheme.LIGHT);
            page.setViewportSize(WIDTH, HEIGHT);
            ConsoleScreen screen = new ConsoleScreen(page);
            recordSeconds(screen, 22, 25);
            screen.press("pause w2");
            recordSeconds(screen, 26, 45);
            screen.awaitHeadline("w2 is paused. All keys are available.");
            screen.press("unpause w2");
            recordSeconds(screen, 46, 58);
            screen.awaitHealthy();
            chromium.close(page);
        }
    }

    /** The seconds are those of the availability strip, which holds one minute. */
    private static void recordSeconds(ConsoleScreen screen, int first, int last) {
        for (int second = first; second <= last; second++) {
            screen.awaitSeconds(second);
            screen.screenshot("failover-" + second);
        }
    }
}
