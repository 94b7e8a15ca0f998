package io.trivet.transport.cluster;

import static java.util.stream.Collectors.joining;

import io.trivet.fixture.Waits;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Starts and controls a {@link ClusterTestMain} process, and collects its events. */
final class ClusterTestProcess implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final String name;
    private final Process process;
    private final OutputStream input;
    private final List<String> events = new ArrayList<>();
    private final List<String> output = new ArrayList<>();

    private ClusterTestProcess(String name, Process process) {
        this.name = name;
        this.process = process;
        this.input = process.getOutputStream();
    }

    /** Starts a node on the loopback address, with seed nodes at the comma-separated ports. */
    static ClusterTestProcess start(String name, int port, String ports, String... options) throws IOException {
        String seedNodes =
                Arrays.stream(ports.split(",")).map(each -> "127.0.0.1:" + each).collect(joining(","));
        return start(name, "127.0.0.1:" + port, seedNodes, List.of(options));
    }

    static ClusterTestProcess start(String name, String self, String seedNodes, List<String> options)
            throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        List<String> command = new ArrayList<>(List.of(java, "-Xmx64m", "-XX:+UseSerialGC"));
        command.addAll(options);
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", classPath, ClusterTestMain.class.getName()));
        command.addAll(List.of(name, self, seedNodes));
        ClusterTestProcess child = new ClusterTestProcess(
                name, new ProcessBuilder(command).redirectErrorStream(true).start());
        new Thread(child::read, "output of " + name).start();
        return child;
    }

    private void read() {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                onLine(line);
            }
        } catch (IOException e) {
            onLine("the output ended: " + e.getMessage());
        }
    }

    private synchronized void onLine(String line) {
        output.add(line);
        if (line.startsWith(ClusterTestMain.EVENT_PREFIX)) {
            events.add(line.substring(ClusterTestMain.EVENT_PREFIX.length()));
        }
    }

    String name() {
        return name;
    }

    /** Returns the current position in the event list, for use as {@code since}. */
    synchronized int mark() {
        return events.size();
    }

    boolean hasReported(String prefix, int since) {
        return find(prefix, since).isPresent();
    }

    private synchronized Optional<String> find(String prefix, int since) {
        return events.stream()
                .skip(since)
                .filter(line -> line.startsWith(prefix))
                .findFirst();
    }

    /** Waits for an event with this prefix, and returns the rest of its line. */
    String await(String prefix, int since) {
        return Waits.within(TIMEOUT)
                .alias(prefix)
                .timeoutMessage(this::output)
                .until(() -> find(prefix, since), Optional::isPresent)
                .orElseThrow()
                .substring(prefix.length())
                .trim();
    }

    /** The complete output, for failure messages. */
    synchronized String output() {
        return "Output of " + name + ":\n" + String.join("\n", output);
    }

    void send(String command) throws IOException {
        input.write((command + "\n").getBytes(StandardCharsets.UTF_8));
        input.flush();
    }

    void freeze() throws IOException, InterruptedException {
        signal("-STOP");
    }

    void thaw() throws IOException, InterruptedException {
        signal("-CONT");
    }

    private void signal(String which) throws IOException, InterruptedException {
        int result =
                new ProcessBuilder("kill", which, "" + process.pid()).start().waitFor();
        if (result != 0) {
            throw new AssertionError("kill " + which + " " + name + ": " + result);
        }
    }

    /** Uses SIGKILL, which also ends a frozen process. */
    @Override
    public void close() {
        process.destroyForcibly();
        process.onExit().orTimeout(10, TimeUnit.SECONDS).join();
    }
}
