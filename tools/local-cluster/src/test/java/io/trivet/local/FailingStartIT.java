package io.trivet.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.local.cluster.ClusterDirectory;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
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

/** Checks that a failed or interrupted start explains the cause and leaves nothing running. */
class FailingStartIT {
    private static final int INTERRUPTED = 130;

    private static void assertPrinted(LocalCliFixture cli, String expected) {
        String output = cli.takeOutput();
        assertTrue(output.contains(expected), output);
    }

    @Test
    void failsIfANodeExits() throws IOException {
        try (LocalCliFixture cli = new LocalCliFixture(StubNodeVerticle.Broken.class, 1)) {
            String output = cli.assertResult(1, "cannot start: This stub is broken.", cli.up("-d"));
            assertFalse(output.contains("Exception"), output);
            assertFalse(cli.cluster().isAnyRunning());
        }
    }

    /** The worker exits at every start, and the remove command needs the rest of the cluster to be running. */
    @Test
    void skipsAWorkerThatTheClusterHasRemoved() throws IOException {
        try (LocalCliFixture cli = new LocalCliFixture(StubNodeVerticle.Removed.class, 2)) {
            cli.assertResult(0, "remove w2'.", cli.up("-d"));
            assertFalse(cli.cluster().process("pg2").isRunning());
            cli.assertResult(0, "No longer in the cluster: w2", cli.run("status"));
            cli.assertResult(2, "Unknown name 'w2'", cli.run("start", "w2"));
            cli.assertResult(0, "Stopped the cluster.", cli.run("down"));
        }
    }

    @Test
    void failsIfAPortIsInUse() throws IOException {
        try (LocalCliFixture cli = new LocalCliFixture(StubNodeVerticle.class, 1)) {
            try (ServerSocket taken = new ServerSocket(cli.port + 20_001, 1, InetAddress.getByName("127.0.0.1"))) {
                assertEquals(1, cli.up("-d"));
                assertPrinted(cli, "Port " + taken.getLocalPort() + ", which w1 needs, is in use");
                assertThrows(UserError.class, cli::cluster, "no cluster was created");
            }
            assertEquals(0, cli.up("-d"), cli.takeOutput());
        }
    }

    @Test
    void cleansUpAfterCtrlCDuringTheStart() throws IOException {
        try (LocalCliFixture cli = new LocalCliFixture(StubNodeVerticle.Unready.class, 1)) {
            Cancellation cancellation = new Cancellation();
            CompletableFuture<Integer> up = cli.upAsync(cancellation);
            while (!cli.hasPrinted(" pg1")) {
                assertFalse(cancellation.await(Duration.ofMillis(10)) || up.isDone(), "it waits for the nodes");
            }
            CompletableFuture<Void> ctrlC = LocalCliFixture.inBackground(cancellation::cancel);
            assertEquals(INTERRUPTED, up.orTimeout(60, TimeUnit.SECONDS).join());
            assertFalse(cli.cluster().isAnyRunning());
            cancellation.cleanupFinished();
            ctrlC.join();
        }
    }

    @Test
    void ctrlCStopsAForegroundCluster() throws IOException {
        try (LocalCliFixture cli = new LocalCliFixture(StubNodeVerticle.class, 1)) {
            Cancellation cancellation = new Cancellation();
            CompletableFuture<Integer> up = cli.upAsync(cancellation);
            while (!cli.hasPrinted("press Ctrl-C")) {
                assertFalse(cancellation.await(Duration.ofMillis(10)) || up.isDone(), "the command keeps running");
            }
            CompletableFuture<Void> ctrlC = LocalCliFixture.inBackground(cancellation::cancel);
            assertEquals(0, up.orTimeout(60, TimeUnit.SECONDS).join());
            assertFalse(cli.cluster().isAnyRunning());
            cancellation.cleanupFinished();
            ctrlC.join();
        }
    }

    @Test
    void downEndsTheForegroundCommand() throws IOException {
        try (LocalCliFixture cli = new LocalCliFixture(StubNodeVerticle.class, 1)) {
            CompletableFuture<Integer> up = cli.upAsync(new Cancellation());
            while (!cli.hasPrinted("press Ctrl-C")) {
                assertFalse(
                        new Cancellation().await(Duration.ofMillis(10)) || up.isDone(), "the command keeps running");
            }
            assertEquals(0, cli.run("down"));
            assertEquals(0, up.orTimeout(60, TimeUnit.SECONDS).join());
        }
    }

    @Test
    void rejectsAnUnsuitableDirectory() throws IOException {
        try (LocalCliFixture cli = new LocalCliFixture(StubNodeVerticle.class, 1)) {
            Path file = Files.writeString(cli.data.resolve("thesis.txt"), "years of work");
            assertEquals(1, cli.up("-d"));
            assertPrinted(cli, "does not contain a cluster");
            assertEquals(1, cli.up("-d", "--data", file.toString()));
            assertPrinted(cli, "thesis.txt is not a directory");
            assertEquals(1, cli.up("-d", "--data", "/dev/null/data"));
            assertPrinted(cli, "/dev/null");
            assertEquals(1, cli.run("status"));
            assertPrinted(cli, "There is no cluster in " + cli.data);
            Path spec = Files.writeString(cli.data.resolve("cluster.json"), "{\"workers\": 4}");
            assertEquals(1, cli.up("-d"));
            assertPrinted(cli, "Nothing was changed. For a new cluster, delete ");
            Files.delete(spec);
        }
    }

    @Test
    void failsWhileTheClusterIsLocked() throws IOException {
        try (LocalCliFixture cli = new LocalCliFixture(StubNodeVerticle.class, 1);
                FileChannel other = FileChannel.open(
                        cli.data.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            other.lock();
            assertEquals(1, cli.up("-d"));
            assertPrinted(cli, "Another command is running");
        }
    }

    @Test
    void failsIfTheDiskIsFull() throws IOException {
        try (LocalCliFixture cli = new LocalCliFixture(StubNodeVerticle.class, 1)) {
            String message = assertThrows(
                            UserError.class, () -> ClusterDirectory.at(cli.data).checkFreeSpace(Long.MAX_VALUE))
                    .getMessage();
            assertTrue(message.contains("MB needed. Free some space"), message);
        }
    }
}
