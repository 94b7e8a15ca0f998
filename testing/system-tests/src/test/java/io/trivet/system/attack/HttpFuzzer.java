package io.trivet.system.attack;

import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.cluster.NodeUnderTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends malformed requests concurrently over raw sockets and counts the responses. */
public final class HttpFuzzer {
    private static final int CONCURRENCY = 24;
    private static final int LIMIT_SECONDS = 60;
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.\\d (\\d{3})");
    private static final String SERVER_ERROR = "5";
    private static final int CONNECT_MILLIS = 5_000;
    /** Above the server's default request timeout. */
    private static final int ANSWER_MILLIS = 8_000;
    /** Short, because the server may wait 30 s for the rest of an incomplete request. */
    private static final int INCOMPLETE_WAIT_MILLIS = 60;

    private static final int MAX_RESPONSE_BYTES = 100_000;

    private final List<NodeUnderTest> nodes;
    private final FuzzRequests requests;
    private final Map<String, Integer> answers = new TreeMap<>();

    public HttpFuzzer(List<NodeUnderTest> nodes, long seed) {
        this.nodes = nodes;
        this.requests = new FuzzRequests(seed);
    }

    /** Fails on any 5xx response. Returns a summary for the log. */
    public String send(int count) {
        ExecutorService threads = Executors.newFixedThreadPool(CONCURRENCY);
        try {
            List<Future<?>> sent = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                int number = i;
                FuzzRequests.RawRequest request = requests.next();
                sent.add(threads.submit(() -> send(number, request)));
            }
            for (Future<?> one : sent) {
                one.get(LIMIT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof AssertionError violation ? violation : new AssertionError(e.getCause());
        } catch (TimeoutException e) {
            throw new AssertionError("malformed requests: one took more than " + LIMIT_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        } finally {
            threads.shutdownNow();
        }
        return answers.toString();
    }

    private void send(int number, FuzzRequests.RawRequest request) {
        NodeUnderTest node = nodes.get(number % nodes.size());
        String answer;
        try {
            answer = sendRaw(node, request);
        } catch (IOException e) {
            throw new GuaranteeViolation("Malformed request %d: cannot connect to %s: %s.", number, node, e);
        }
        Matcher statuses = STATUS.matcher(answer);
        count(statuses.find() ? statuses.group(1) : request.complete() ? answer : "none yet");
        statuses.reset();
        while (statuses.find()) {
            if (statuses.group(1).startsWith(SERVER_ERROR)) {
                throw new GuaranteeViolation(
                        "Malformed request %d to %s: got the server error '%s' for '%s'.",
                        number, node, answer.replaceAll("[^ -~]+", " | "), request);
            }
        }
    }

    private synchronized void count(String status) {
        answers.merge(status, 1, Integer::sum);
    }

    /** Sends the request on a new connection, and reads until the server closes it or the read times out. */
    private static String sendRaw(NodeUnderTest node, FuzzRequests.RawRequest request) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), node.port()), CONNECT_MILLIS);
            socket.setSoTimeout(request.complete() ? ANSWER_MILLIS : INCOMPLETE_WAIT_MILLIS);
            return exchange(socket, request.bytes());
        }
    }

    private static String exchange(Socket socket, byte[] bytes) throws IOException {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        byte[] buffer = new byte[8_192];
        try {
            socket.getOutputStream().write(bytes);
            while (answer.size() < MAX_RESPONSE_BYTES) {
                int count = socket.getInputStream().read(buffer);
                if (count < 0) {
                    break;
                }
                answer.write(buffer, 0, count);
            }
        } catch (SocketTimeoutException quiet) {
            return answer.size() > 0 ? text(answer) : "nothing within " + socket.getSoTimeout() + " ms";
        } catch (IOException cutOff) {
            // The server may close the connection while the request is still being sent.
            return answer.size() > 0 ? text(answer) : cutOff.toString();
        }
        return text(answer);
    }

    private static String text(ByteArrayOutputStream answer) {
        return answer.toString(StandardCharsets.ISO_8859_1);
    }
}
