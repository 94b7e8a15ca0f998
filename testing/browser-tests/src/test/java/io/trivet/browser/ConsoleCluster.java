package io.trivet.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.data.OperationId;
import io.trivet.fixture.TestRun;
import io.trivet.local.tools.LocalPorts;
import io.trivet.postgres.FileTrees;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** A cluster with a fault server, started through {@code trivet local}. */
record ConsoleCluster(Path data, int port) implements AutoCloseable {
    private static final Path PROGRAM = TestRun.INSTALLATION.resolve("bin/trivet");
    private static final long LIMIT_SECONDS = 180;
    private static final int ATTEMPTS = 50;

    static ConsoleCluster start(String... options) throws IOException {
        Path data = Files.createTempDirectory("trivet-browser").toRealPath();
        // PostgreSQL may run as another user, which needs to enter this directory.
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));
        ConsoleCluster cluster = new ConsoleCluster(data, freePort());
        List<String> arguments = new ArrayList<>(List.of("up", "-d", "--port", Integer.toString(cluster.port)));
        arguments.addAll(List.of(options));
        cluster.run(arguments.toArray(String[]::new));
        return cluster;
    }

    String url() {
        return "http://127.0.0.1:" + port;
    }

    void run(String... arguments) {
        List<String> command = new ArrayList<>(List.of(PROGRAM.toString(), "local", "--data", data.toString()));
        command.addAll(List.of(arguments));
        try {
            Path log = data.resolveSibling(data.getFileName() + ".log");
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            boolean ended = process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS);
            String text = Files.readString(log, StandardCharsets.UTF_8);
            Files.delete(log);
            assertEquals(true, ended, () -> command + " timed out:\n" + text);
            assertEquals(0, process.exitValue(), () -> command + " failed:\n" + text);
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /** Writes a key from outside the page. Retries with the same idempotency key until the write succeeds. */
    void put(String key, String value) {
        Random random = ThreadLocalRandom.current();
        OperationId id = OperationId.of(System.currentTimeMillis(), random.nextLong(), random.nextLong());
        HttpRequest request = HttpRequest.newBuilder(URI.create(url() + "/v1/kv/" + key))
                .header("Idempotency-Key", id.toString())
                .PUT(BodyPublishers.ofString(value))
                .build();
        HttpClient client = HttpClient.newHttpClient();
        int status = 0;
        for (int i = 0; i < ATTEMPTS && status / 100 != 2; i++) {
            try {
                status = client.send(request, BodyHandlers.discarding()).statusCode();
            } catch (IOException | InterruptedException e) {
                throw new AssertionError(e);
            }
        }
        assertEquals(2, status / 100, "the write failed");
    }

    /** Finds a base port for which the derived ports are free too. */
    private static int freePort() {
        for (int i = 0; i < ATTEMPTS; i++) {
            int port = ThreadLocalRandom.current().nextInt(9_000, 12_000);
            boolean free = IntStream.of(0, 10_000, 20_000)
                    .flatMap(offset -> IntStream.rangeClosed(port + offset, port + offset + 6))
                    .allMatch(LocalPorts::isFree);
            if (free) {
                return port;
            }
        }
        throw new IllegalStateException("No free port range found");
    }

    @Override
    public void close() throws IOException {
        run("down");
        FileTrees.delete(data);
    }
}
