package io.trivet.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.local.cluster.ClusterDirectory;
import io.trivet.local.cluster.ClusterSpec;
import io.trivet.local.cluster.LocalCluster;
import io.trivet.local.cluster.NodeCommandLine;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.Terminal;
import io.trivet.postgres.FileTrees;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntSupplier;

/** Runs {@code deploy/local} commands on a temporary cluster of stub nodes, and captures their output. */
final class LocalCliFixture implements AutoCloseable {
    private static final int ATTEMPTS = 50;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final NodeCommandLine nodes;
    private final int workers;
    final Path data;
    final int port = freePort();

    LocalCliFixture(Class<? extends StubNodeVerticle> verticle, int workers) throws IOException {
        this.workers = workers;
        this.nodes = NodeCommandLine.ofThisProcess(verticle.getName(), verticle.getName());
        this.data = Files.createTempDirectory("trivet-local").toRealPath();
        // PostgreSQL may run as another user and must reach its subdirectory.
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    int run(String... arguments) {
        return run(new Cancellation(), arguments);
    }

    int run(Cancellation cancellation, String... arguments) {
        List<String> all = new ArrayList<>(List.of("--data", data.toString()));
        all.addAll(List.of(arguments));
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        return LocalCli.run("deploy/local", all, new Terminal(out, out), cancellation, nodes);
    }

    int up(String... more) {
        return up(new Cancellation(), more);
    }

    int up(Cancellation cancellation, String... more) {
        List<String> all = new ArrayList<>(List.of("up", "--workers", "" + workers, "--port", "" + port));
        all.addAll(List.of(more));
        return run(cancellation, all.toArray(String[]::new));
    }

    CompletableFuture<Integer> upAsync(Cancellation cancellation) {
        return code(() -> up(cancellation));
    }

    CompletableFuture<Integer> runAsync(Cancellation cancellation, String... arguments) {
        return code(() -> run(cancellation, arguments));
    }

    private static CompletableFuture<Integer> code(IntSupplier command) {
        CompletableFuture<Integer> code = new CompletableFuture<>();
        inBackground(() -> code.complete(command.getAsInt())).exceptionally(failure -> {
            code.completeExceptionally(failure);
            return null;
        });
        return code;
    }

    /** Uses a new thread, because a blocking task could exhaust the common pool. */
    static CompletableFuture<Void> inBackground(Runnable task) {
        return CompletableFuture.runAsync(task, work -> new Thread(work, "inBackground").start());
    }

    /** Returns the output since the previous call. */
    String takeOutput() {
        String text = output.toString(StandardCharsets.UTF_8);
        output.reset();
        return text;
    }

    /** Asserts the exit code and a part of the output. Returns the whole output. */
    String assertResult(int code, String expected, int actualCode) {
        String text = takeOutput();
        assertEquals(code, actualCode, text);
        assertTrue(text.contains(expected), text);
        return text;
    }

    boolean hasPrinted(String expected) {
        return output.toString(StandardCharsets.UTF_8).contains(expected);
    }

    /** Sets the responses of a {@link ScriptedStubNode}. */
    void script(String node, JsonObject script) {
        call(node, "PUT", "/script", script);
    }

    /** Returns the admin commands that a scripted node has received, as {@code METHOD path body}. */
    List<String> commands(String node) {
        return call(node, "GET", "/script", new JsonObject()).getJsonArray("commands").stream()
                .map(String.class::cast)
                .toList();
    }

    private JsonObject call(String node, String method, String path, JsonObject content) {
        String url = cluster().process(node).address() + path;
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .method(method, HttpRequest.BodyPublishers.ofString(content.encode()))
                .build();
        try {
            return new JsonObject(HttpClient.newHttpClient()
                    .send(request, HttpResponse.BodyHandlers.ofString())
                    .body());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    LocalCluster cluster() {
        ClusterDirectory home = ClusterDirectory.at(data);
        return new LocalCluster(home, home.readSpec(), nodes);
    }

    /** Finds a base port whose derived ports are free too. */
    private static int freePort() {
        for (int i = 0; i < ATTEMPTS; i++) {
            int port = ThreadLocalRandom.current().nextInt(2_000, 12_000);
            if (new ClusterSpec(4, 1, port)
                    .nodes().stream().flatMap(node -> node.ports().stream()).allMatch(LocalCliFixture::isFree)) {
                return port;
            }
        }
        throw new IllegalStateException("no ports");
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        if (ClusterDirectory.at(data).findSpec().isPresent()) {
            cluster().stopAll();
        }
        FileTrees.delete(data);
    }
}
