package io.trivet.deploy;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jacoco.core.runtime.RemoteControlReader;
import org.jacoco.core.runtime.RemoteControlWriter;

/**
 * Lists the top-level types whose code runs for a PUT and for a GET, on all nodes. {@code deploy/count-types} runs it.
 *
 * <p>It repeats each request and reads the code coverage from JaCoCo. Only code that runs every time counts, which
 * leaves out background work such as heartbeats.
 */
public final class RequestPathCounter {
    private static final int ROUNDS = 100;
    private static final int TIMEOUT_MILLIS = 30_000;

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Agent> agents = new ArrayList<>();

    private RequestPathCounter() {}

    /** Takes JaCoCo's agent jar, the URL of a key, and the command that starts the cluster. */
    public static void main(String[] args) throws Exception {
        RequestPathCounter counter = new RequestPathCounter();
        counter.startCluster(args[0], List.of(args).subList(2, args.length));
        HttpRequest.Builder key =
                HttpRequest.newBuilder(URI.create(args[1])).timeout(Duration.ofMillis(TIMEOUT_MILLIS));
        counter.printTypes(key.PUT(HttpRequest.BodyPublishers.ofString("ripe")).build());
        counter.printTypes(key.GET().build());
    }

    private void startCluster(String agentJar, List<String> command) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            ProcessBuilder start =
                    new ProcessBuilder(command).inheritIO().redirectOutput(ProcessBuilder.Redirect.DISCARD);
            String options = "output=tcpclient,includes=io.trivet.*,dumponexit=false,port=" + server.getLocalPort();
            start.environment().put("JAVA_TOOL_OPTIONS", "-javaagent:" + agentJar + "=" + options);
            if (start.start().waitFor() != 0) {
                throw new IllegalStateException("The cluster did not start.");
            }
            server.setSoTimeout(1_000);
            while (true) {
                Socket socket = server.accept();
                socket.setSoTimeout(TIMEOUT_MILLIS);
                agents.add(new Agent(socket));
            }
        } catch (SocketTimeoutException allAccepted) {
            // The start command had an agent too, but it has exited.
            agents.removeIf(agent -> !agent.send(false) || !agent.receive(new HashSet<>()));
        }
    }

    private void printTypes(HttpRequest request) throws Exception {
        // The first request takes other branches, for example to create the key.
        probesHitBy(request);
        Set<Probe> always = probesHitBy(request);
        for (int round = 1; round < ROUNDS; round++) {
            always.retainAll(probesHitBy(request));
        }
        List<String> types = always.stream()
                .map(probe -> probe.className().replaceAll("\\$.*", ""))
                .distinct()
                .sorted()
                .map(name -> name.replaceAll(".*/", ""))
                .toList();
        System.out.printf(
                "%s passes through %d types:%n%s%n%n", request.method(), types.size(), String.join(" ", types));
    }

    private Set<Probe> probesHitBy(HttpRequest request) throws Exception {
        resetCoverage(false);
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() >= 300) {
            throw new IllegalStateException(request + " failed: " + response.body());
        }
        return resetCoverage(true);
    }

    /** Asks all agents before it waits for any, so that little background work falls between two resets. */
    private Set<Probe> resetCoverage(boolean dump) {
        Set<Probe> hit = new HashSet<>();
        if (!agents.stream().allMatch(agent -> agent.send(dump))
                || !agents.stream().allMatch(agent -> agent.receive(hit))) {
            throw new IllegalStateException("A node has stopped.");
        }
        return hit;
    }

    private record Probe(String className, int index) {}

    /** The connection to one process. Its methods return false if the process has exited. */
    private record Agent(RemoteControlReader in, RemoteControlWriter out) {
        Agent(Socket socket) throws IOException {
            this(
                    new RemoteControlReader(new BufferedInputStream(socket.getInputStream())),
                    new RemoteControlWriter(new BufferedOutputStream(socket.getOutputStream())));
        }

        boolean send(boolean dump) {
            try {
                out.visitDumpCommand(dump, true);
                out.flush();
                return true;
            } catch (IOException closed) {
                return false;
            }
        }

        boolean receive(Set<Probe> hit) {
            in.setSessionInfoVisitor(session -> {});
            in.setExecutionDataVisitor(data -> IntStream.range(0, data.getProbes().length)
                    .filter(index -> data.getProbes()[index])
                    .forEach(index -> hit.add(new Probe(data.getName(), index))));
            try {
                return in.read();
            } catch (IOException closed) {
                return false;
            }
        }
    }
}
