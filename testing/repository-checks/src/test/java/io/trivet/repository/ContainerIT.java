package io.trivet.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.trivet.fixture.TestRun;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the container scripts that Kubernetes calls, against a stub HTTP server and a fake {@code trivet}. */
@EnabledOnOs({OS.LINUX, OS.MAC})
@Timeout(60)
final class ContainerIT {
    private static final Path SCRIPTS = TestRun.ROOT.resolve("deploy/container").toAbsolutePath();
    private static final String REFUSAL = "Without this worker 6 partitions would not be served.";

    @TempDir
    Path directory;

    private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
    private HttpServer server;

    @BeforeEach
    void listen() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
    }

    @AfterEach
    void close() {
        server.stop(0);
    }

    /** Responds with the queued statuses in order, and then repeats the last one. */
    private void respond(HttpExchange exchange) throws IOException {
        requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                + exchange.getRequestHeaders().getOrDefault("Authorization", List.of()));
        int code = statuses.size() > 1 ? statuses.remove() : statuses.element();
        byte[] text = code == 204 ? new byte[0] : REFUSAL.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(code, text.length == 0 ? -1 : text.length);
        exchange.getResponseBody().write(text);
        exchange.close();
    }

    private Process start(Map<String, String> environment, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.command().set(0, SCRIPTS.resolve(command[0]).toString());
        builder.environment().put("TMPDIR", directory.toString());
        builder.environment()
                .put("TRIVET_HTTP_PORT", Integer.toString(server.getAddress().getPort()));
        builder.environment().putAll(environment);
        return builder.start();
    }

    private static String output(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private String run(String... command) throws IOException, InterruptedException {
        Process process = start(Map.of(), command);
        String output = output(process);
        return process.waitFor() + ": " + output;
    }

    @Test
    void leaveRetriesWhileRefused() throws Exception {
        statuses.addAll(List.of(409, 503, 204));
        assertEquals("0: ", run("leave", "60", "0"));
        assertEquals(List.of("POST /v1/leave []", "POST /v1/leave []", "POST /v1/leave []"), List.copyOf(requests));
    }

    @Test
    void leaveGivesUpAfterTimeoutAndPrintsTheReason() throws Exception {
        statuses.add(409);
        assertEquals(
                "0: The node could not leave safely and will be stopped anyway. Its last response: " + REFUSAL + "\n",
                run("leave", "1"));
    }

    @Test
    void leaveDoesNotWaitInADeletedCluster() throws Exception {
        statuses.add(409);
        assertEquals(0, leaveWithDns("[ $2 = kubernetes.default.svc ]").waitFor());
        assertEquals(1, requests.size());
    }

    @Test
    void leaveKeepsWaitingIfDnsFails() throws Exception {
        statuses.addAll(List.of(409, 204));
        assertEquals(0, leaveWithDns("exit 2").waitFor());
        assertEquals(2, requests.size());
    }

    private Process leaveWithDns(String getent) throws IOException {
        Map<String, String> environment = new HashMap<>(fakeProgram("getent", getent));
        environment.put("TRIVET_SEED_NODES", "demo-nodes:5701");
        return start(environment, "leave", "600", "0");
    }

    @Test
    void leaveDoesNotRetryAnUnreachableNode() throws Exception {
        server.stop(0);
        assertTrue(run("leave", "60").startsWith("0: "));
    }

    @Test
    void leaveSendsTheToken() throws Exception {
        statuses.add(204);
        assertEquals(
                0,
                start(Map.of("TRIVET_OPERATOR_TOKEN", "secret"), "leave", "60", "0")
                        .waitFor());
        assertEquals("POST /v1/leave [Bearer secret]", requests.remove());
    }

    @Test
    void leaveSendsAGeneratedTokenIfTheNodeHasOnlyUsers() throws Exception {
        Map<String, String> environment = new HashMap<>(fakeTrivet("printf %s \"$TRIVET_OPERATOR_TOKEN\""));
        assertEquals("", output(start(environment, "run", "worker")));

        environment.put("TRIVET_USERS_FILE", "users.json");
        String token = output(start(environment, "run", "worker"));
        assertTrue(token.matches("[0-9a-f]{64}"), token);

        statuses.add(204);
        assertEquals("0: ", run("leave", "60", "0"));
        assertEquals("POST /v1/leave [Bearer " + token + "]", requests.remove());
    }

    @Test
    void leaveReportsARejectedToken() throws Exception {
        statuses.add(401);
        assertTrue(run("leave", "60").startsWith("1: The node refused to leave"));
    }

    @Test
    void aliveSucceedsOnlyWhileTheNodeResponds() throws Exception {
        statuses.add(200);
        assertEquals("0: ", run("alive"));
        assertEquals("GET /health/live []", requests.remove());
        server.stop(0);
        assertNotEquals("0", run("alive").split(":")[0]);
    }

    private Map<String, String> fakeTrivet(String script) throws IOException {
        return fakeProgram("trivet", script);
    }

    /** Returns an environment in which the given script replaces the program. */
    private Map<String, String> fakeProgram(String name, String script) throws IOException {
        Path program = directory.resolve(name);
        Files.writeString(program, "#!/usr/bin/env bash\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        return Map.of("PATH", directory + ":" + System.getenv("PATH"));
    }

    @Test
    void runWaitsForTheZoneUnlessItIsSet() throws Exception {
        Map<String, String> environment = new HashMap<>(fakeTrivet("printf %s \"$TRIVET_ZONE\""));
        environment.put("ZONE_FILE", Files.createFile(directory.resolve("zone")).toString());
        environment.put("ZONE_WAIT_SECONDS", "0");
        assertTrue(output(start(environment, "run", "worker")).startsWith("The worker starts without a zone"));

        environment.remove("ZONE_WAIT_SECONDS");
        fakeProgram("sleep", "printf b >\"$ZONE_FILE\"");
        assertEquals("b", output(start(environment, "run", "worker")));

        environment.put("TRIVET_ZONE", "rack1");
        assertEquals("rack1", output(start(environment, "run", "worker")));
    }

    @Test
    void runPassesOnTheExitCode() throws Exception {
        assertEquals(42, start(fakeTrivet("exit 42"), "run", "worker").waitFor());
    }

    @Test
    void runIdlesAndStaysAliveIfTheNodeMustNotRestart() throws Exception {
        server.stop(0);
        Process container = start(fakeTrivet("exit 3"), "run", "worker");
        try (var lines = container.inputReader()) {
            assertTrue(lines.readLine().contains("needs an operator"));
            assertEquals("0: ", run("alive"));
            container.toHandle().destroy();
            assertTrue(container.waitFor(10, TimeUnit.SECONDS));
        }
        assertEquals(3, container.exitValue());
        // After a restart, the liveness probe depends on the node again.
        assertEquals(1, start(fakeTrivet("exit 1"), "run", "worker").waitFor());
        assertNotEquals("0", run("alive").split(":")[0]);
    }

    @Test
    void runForwardsSigtermAndWaits() throws Exception {
        Process container = start(fakeTrivet("""
                sleep 60 &
                trap 'kill "$!"; echo ending; exit 5' TERM
                echo "$TRIVET_HTTP_HOST $*"
                wait
                """), "run", "controller");
        try (var lines = container.inputReader()) {
            String started = lines.readLine();
            assertEquals("0.0.0.0 server controller", started);
            container.toHandle().destroy();
            assertEquals("ending", lines.readLine());
        }
        assertEquals(5, container.waitFor());
    }

    @Test
    void runStartsANodeWithBothRoles() throws Exception {
        Map<String, String> environment = fakeTrivet("printf %s \"$TRIVET_HTTP_HOST $*\"");
        assertEquals("0.0.0.0 server", output(start(environment, "run", "server")));
    }

    @Test
    void runRequiresACommand() throws Exception {
        assertTrue(run("run").startsWith("2: "));
    }
}
