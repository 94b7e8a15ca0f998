package io.trivet.local;

import io.trivet.local.tools.UserError;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Calls the cluster's HTTP API. If a node does not respond, the client tries the next node. */
final class ClusterApiClient {
    private static final int OVERVIEW_TIMEOUT_MILLIS = 3_000;
    private static final int COMMAND_TIMEOUT_MILLIS = 8_000;
    private static final String SERVER_TIMEOUT_QUERY = "timeout=5s";
    /** If this many nodes cannot carry out a command, the other nodes will fail too. */
    private static final int MAX_RETRYABLE_RESPONSES = 3;

    private final LocalCluster cluster;
    private final Optional<String> token;

    record Response(int status, JsonObject json) {
        boolean isProblem(String type) {
            return json.getString("type", "").equals("urn:trivet:problem:" + type);
        }

        /** Admin commands are idempotent, so a retry is safe even if the outcome is unknown. */
        boolean isRetryable() {
            return status == HttpURLConnection.HTTP_UNAVAILABLE || status == HttpURLConnection.HTTP_GATEWAY_TIMEOUT;
        }

        long mapVersion() {
            return json.getLong("map_version", 0L);
        }

        String detail() {
            return json.getString("detail", "A node responded with the unexpected HTTP status " + status + ".");
        }

        Response requireAccepted() {
            if (status != HttpURLConnection.HTTP_ACCEPTED) {
                throw new UserError(detail());
            }
            return this;
        }
    }

    ClusterApiClient(LocalCluster cluster) {
        this(cluster, Optional.empty());
    }

    ClusterApiClient(LocalCluster cluster, Optional<String> token) {
        this.cluster = cluster;
        this.token = token;
    }

    /** Returns empty if no node responds. */
    Optional<ClusterOverview> tryFetchOverview() {
        return fetchFromEachNode("/v1/cluster").map(ClusterOverview::new).findFirst();
    }

    /** Asks the nodes lazily, and leaves out those that fail. */
    Stream<JsonObject> fetchFromEachNode(String path) {
        return nodePorts()
                .flatMap(port -> call("GET", port, path, OVERVIEW_TIMEOUT_MILLIS, Optional.empty()).stream())
                .filter(response -> response.status() == HttpURLConnection.HTTP_OK)
                .map(Response::json);
    }

    ClusterOverview fetchOverview() {
        return tryFetchOverview().orElseThrow(ClusterApiClient::unreachable);
    }

    Response sendCommand(String method, String path) {
        return sendCommand(method, path, Optional.empty());
    }

    /** Sends an admin command to one node after another. Returns the first definite response, or else the last one. */
    Response sendCommand(String method, String path, Optional<JsonObject> body) {
        List<Response> responses = new ArrayList<>();
        Iterator<Integer> ports = nodePorts().iterator();
        if (!ports.hasNext()) {
            throw unreachable();
        }
        String uri = path + (path.contains("?") ? "&" : "?") + SERVER_TIMEOUT_QUERY;
        while (ports.hasNext() && shouldTryAnotherNode(responses)) {
            call(method, ports.next(), uri, COMMAND_TIMEOUT_MILLIS, body).ifPresent(responses::add);
        }
        if (responses.isEmpty()) {
            throw new UserError("No node responded, so the command may or may not have been applied."
                    + " Check the cluster with 'status', then repeat the command.");
        }
        return responses.get(responses.size() - 1);
    }

    private static boolean shouldTryAnotherNode(List<Response> responses) {
        return responses.size() < MAX_RETRYABLE_RESPONSES && responses.stream().allMatch(Response::isRetryable);
    }

    private static UserError unreachable() {
        return new UserError("No node is responding. Check the cluster with 'status', or start it with 'up'.");
    }

    /** Skips paused nodes, because requests to them would only time out. */
    private Stream<Integer> nodePorts() {
        return cluster.nodes().stream()
                .filter(node ->
                        node.osProcess().filter(process -> !process.isPaused()).isPresent())
                .map(node -> node.spec().httpPort());
    }

    private Optional<Response> call(
            String method, int port, String path, int timeoutMillis, Optional<JsonObject> body) {
        try {
            HttpURLConnection connection = cluster.security().access().open(port, path, timeoutMillis);
            connection.setRequestMethod(method);
            token.ifPresent(secret -> connection.setRequestProperty("Authorization", "Bearer " + secret));
            if (body.isPresent()) {
                writeBody(connection, body.get());
            }
            Response response = new Response(connection.getResponseCode(), readBody(connection));
            if (response.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
                throw cluster.security().unusableToken("The cluster does not accept this command's token.");
            }
            return Optional.of(response);
        } catch (IOException | DecodeException noResponse) {
            return Optional.empty();
        }
    }

    private static void writeBody(HttpURLConnection connection, JsonObject body) throws IOException {
        connection.setDoOutput(true);
        connection.setRequestProperty("Content-Type", "application/json");
        try (OutputStream out = connection.getOutputStream()) {
            out.write(body.toBuffer().getBytes());
        }
    }

    private static JsonObject readBody(HttpURLConnection connection) throws IOException {
        InputStream stream = connection.getResponseCode() < HttpURLConnection.HTTP_BAD_REQUEST
                ? connection.getInputStream()
                : connection.getErrorStream();
        try (InputStream in = Optional.ofNullable(stream).orElseGet(InputStream::nullInputStream)) {
            byte[] bytes = in.readAllBytes();
            return bytes.length == 0 ? new JsonObject() : new JsonObject(Buffer.buffer(bytes));
        }
    }
}
