package io.trivet.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class ReloadingFilesTest {
    @TempDir
    private Path directory;

    private static ReloadingFiles<Integer> load(Path file) {
        return ReloadingFiles.load("NUMBER_FILE", List.of(file), content -> Integer.valueOf(content.get(file)));
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    @Test
    void namesTheSettingAndTheFileAtStart() throws IOException {
        Path missing = directory.resolve("missing");
        Path huge = write("huge", "1".repeat(4 << 20));

        assertEquals(
                "NUMBER_FILE: " + missing + " does not exist.",
                assertThrows(InvalidSettingsException.class, () -> load(missing))
                        .getMessage());
        assertTrue(assertThrows(InvalidSettingsException.class, () -> load(huge))
                .getMessage()
                .contains("4 MiB"));
    }

    @Test
    void skipsAHalfWrittenFileThatLooksValid() throws IOException {
        ReloadingFiles<Integer> number = load(write("a", "1"));
        List<Integer> changes = new ArrayList<>();
        number.onChange(changes::add);

        for (String text : List.of("2", "23", "23", "23")) {
            write("a", text);
            number.poll();
        }

        assertEquals(List.of(23), changes);
    }

    @Test
    void keepsTheLastValidValue() throws IOException {
        ReloadingFiles<Integer> number = load(write("a", "1"));

        Path file = write("a", "wrong");
        assertFalse(number.reload());
        Files.delete(file);
        assertFalse(number.reload());
        assertEquals(1, number.get());

        write("a", "2");
        assertTrue(number.reload());
        assertEquals(2, number.get());
    }

    @Test
    void followsASwappedLinkOffTheEventLoop(Vertx vertx) throws Exception {
        Path link = Files.createSymbolicLink(directory.resolve("link"), write("a", "1"));
        Path newLink = Files.createSymbolicLink(directory.resolve("new"), write("b", "2"));
        try (ReloadingFiles<Integer> number = load(link).watch(vertx)) {
            CompletableFuture<Boolean> onEventLoop = new CompletableFuture<>();
            number.onChange(changed -> onEventLoop.complete(Context.isOnEventLoopThread()));

            Files.move(newLink, link, StandardCopyOption.ATOMIC_MOVE);

            assertFalse(onEventLoop.get(30, TimeUnit.SECONDS));
            assertEquals(2, number.get());
        }
    }
}
