package io.trivet.deploy.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.deploy.tools.Cancellation;
import io.trivet.deploy.tools.UserError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A start that fails, or is broken off, says why and leaves nothing running. */
class FailingStartTest {
    private static final int INTERRUPTED = 130;
    private static final Path LAST_WORDS =
            Path.of("..", "worker-verticle", "src", "main", "java", "io", "trivet", "worker", "Ending.java");

    private static void assertSaid(LocalCliFixture shell, String words) {
        String said = shell.takeOutput();
        assertTrue(said.contains(words), said);
    }

    @Test
    void ofANodeThatEnds() throws IOException {
        try (LocalCliFixture shell = new LocalCliFixture(StubNodeVerticle.Broken.class, 1)) {
            assertEquals(1, shell.up("-d"));
            assertSaid(shell, "This stand-in is broken.");
            assertFalse(shell.cluster().isAnyRunning());
        }
    }

    /** It would end each time, and can be deleted only while the others run. */
    @Test
    void butNotForWantOfAWorkerThatTheClusterHasRemoved() throws IOException {
        assertTrue(Files.readString(LAST_WORDS).contains(ClusterStarter.REMOVED_MESSAGE), "what a real one says");
        try (LocalCliFixture shell = new LocalCliFixture(StubNodeVerticle.Removed.class, 2)) {
            shell.assertSays(0, "remove w2' deletes the data", shell.up("-d"));
            assertFalse(shell.cluster().process("pg2").isRunning());
            shell.assertSays(0, "so left out: w2", shell.run("status"));
            shell.assertSays(2, "There is no 'w2'", shell.run("start", "w2"));
            shell.assertSays(0, "Ended.", shell.run("down"));
        }
    }

    @Test
    void onAPortThatIsInUse() throws IOException {
        try (LocalCliFixture shell = new LocalCliFixture(StubNodeVerticle.class, 1)) {
            try (ServerSocket taken = new ServerSocket(shell.port + 20_001, 1, InetAddress.getByName("127.0.0.1"))) {
                assertEquals(1, shell.up("-d"));
                assertSaid(shell, "Port " + taken.getLocalPort() + ", which w1 needs, is in use");
                assertThrows(UserError.class, shell::cluster, "nothing has been made yet");
            }
            assertEquals(0, shell.up("-d"), shell.takeOutput());
        }
    }

    @Test
    void thatIsInterruptedHalfWay() throws IOException {
        try (LocalCliFixture shell = new LocalCliFixture(StubNodeVerticle.Unready.class, 1)) {
            Cancellation interruption = new Cancellation();
            CompletableFuture<Integer> up = shell.upMeanwhile(interruption);
            while (!shell.hasSaid(" pg1")) {
                assertFalse(interruption.await(Duration.ofMillis(10)) || up.isDone(), "it waits for the nodes");
            }
            CompletableFuture<Void> ctrlC = LocalCliFixture.meanwhile(interruption::cancel);
            assertEquals(INTERRUPTED, up.orTimeout(60, TimeUnit.SECONDS).join());
            assertFalse(shell.cluster().isAnyRunning());
            interruption.cleanupFinished();
            ctrlC.join();
        }
    }

    @Test
    void andARunInTheForegroundIsEndedByCtrlC() throws IOException {
        try (LocalCliFixture shell = new LocalCliFixture(StubNodeVerticle.class, 1)) {
            Cancellation interruption = new Cancellation();
            CompletableFuture<Integer> up = shell.upMeanwhile(interruption);
            while (!shell.hasSaid("Ctrl-C ends it.")) {
                assertFalse(interruption.await(Duration.ofMillis(10)) || up.isDone(), "it stays");
            }
            CompletableFuture<Void> ctrlC = LocalCliFixture.meanwhile(interruption::cancel);
            assertEquals(0, up.orTimeout(60, TimeUnit.SECONDS).join());
            assertFalse(shell.cluster().isAnyRunning());
            interruption.cleanupFinished();
            ctrlC.join();
        }
    }

    @Test
    void andARunInTheForegroundEndsWhenTheClusterIsEndedElsewhere() throws IOException {
        try (LocalCliFixture shell = new LocalCliFixture(StubNodeVerticle.class, 1)) {
            CompletableFuture<Integer> up = shell.upMeanwhile(new Cancellation());
            while (!shell.hasSaid("Ctrl-C ends it.")) {
                assertFalse(new Cancellation().await(Duration.ofMillis(10)) || up.isDone(), "it stays");
            }
            assertEquals(0, shell.run("down"));
            assertEquals(0, up.orTimeout(60, TimeUnit.SECONDS).join());
        }
    }

    @Test
    void inADirectoryThatIsNotOne() throws IOException {
        try (LocalCliFixture shell = new LocalCliFixture(StubNodeVerticle.class, 1)) {
            Path file = Files.writeString(shell.data.resolve("thesis.txt"), "years of work");
            assertEquals(1, shell.up("-d"));
            assertSaid(shell, "holds something, but no cluster");
            assertEquals(1, shell.up("-d", "--data", file.toString()));
            assertSaid(shell, "thesis.txt is not a directory");
            assertEquals(1, shell.up("-d", "--data", "/dev/null/data"));
            assertSaid(shell, "/dev/null");
            assertEquals(1, shell.run("status"));
            assertSaid(shell, "There is no cluster in " + shell.data);
        }
    }

    @Test
    void whileAnotherCommandIsAtWork() throws IOException {
        try (LocalCliFixture shell = new LocalCliFixture(StubNodeVerticle.class, 1);
                FileChannel other = FileChannel.open(
                        shell.data.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            other.lock();
            assertEquals(1, shell.up("-d"));
            assertSaid(shell, "Another command is at work");
        }
    }

    @Test
    void onAFullDisk() throws IOException {
        try (LocalCliFixture shell = new LocalCliFixture(StubNodeVerticle.class, 1)) {
            String sentence = assertThrows(
                            UserError.class,
                            () -> ClusterDirectory.at(shell.data).checkFreeSpace(Long.MAX_VALUE))
                    .getMessage();
            assertTrue(sentence.contains("MB are needed. Make room"), sentence);
        }
    }
}
