package io.trivet.local.faults;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.trivet.local.LocalCli;
import io.trivet.local.cluster.LocalLink;
import io.trivet.local.faults.FaultActions.Action;
import io.trivet.local.tools.LocalPorts;
import io.trivet.local.tools.UserError;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Lets the console pause, kill and start the processes of a local cluster. {@code GET /state} lists the processes.
 * {@code POST /do} runs an action such as {@code {"action": "pause", "name": "w2"}}, then returns 200 or 409.
 *
 * <p>Three checks keep other websites out: the Origin header, the Host header (against DNS rebinding) and a secret key.
 * Other users of this machine can get the key from a controller, unless the controller requires a token.
 *
 * <p>The server uses plain HTTP on loopback, even if the console uses HTTPS. It never receives a user's token.
 */
public final class FaultServer {
    private static final int THREADS = 4;
    private static final int BACKLOG = 16;
    private static final int MAX_BODY_BYTES = 1_000;
    private static final int NO_BODY = -1;

    private final Settings settings;
    private final Set<String> allowedHosts;
    private final FaultActions actions;

    /**
     * The contents of the settings file that {@code deploy/local} writes.
     *
     * @param key the bearer token that callers must send
     * @param data the cluster's directory
     * @param origins the origins of the cluster's consoles
     */
    record Settings(int port, String key, Path data, Set<String> origins) {
        static Settings read(Path file) throws IOException {
            JsonObject json = new JsonObject(Files.readString(file));
            return new Settings(
                    json.getInteger("port"),
                    json.getString("key"),
                    Path.of(json.getString("data")),
                    json.getJsonArray("origins").stream()
                            .map(String.class::cast)
                            .collect(Collectors.toUnmodifiableSet()));
        }
    }

    FaultServer(Settings settings) {
        this.settings = settings;
        this.allowedHosts = Set.of("127.0.0.1:" + settings.port(), "localhost:" + settings.port());
        this.actions = new FaultActions(settings.data());
    }

    public static void main(String[] arguments) throws IOException {
        Settings settings = Settings.read(Path.of(arguments[0]));
        for (LocalLink link : LocalLink.allOf(settings.data())) {
            new LinkProxy(link.proxyPort(), link::targetPorts, link::isCut).start();
        }
        new FaultServer(settings).start();
    }

    HttpServer start() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(LocalPorts.HOST, settings.port()), BACKLOG);
        // When the queue is full, the accepting thread handles the request itself, so new connections wait.
        server.setExecutor(new ThreadPoolExecutor(
                THREADS,
                THREADS,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(BACKLOG),
                new ThreadPoolExecutor.CallerRunsPolicy()));
        server.createContext("/", this::handle);
        server.start();
        return server;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Cross-Origin-Resource-Policy", "same-origin");
            String origin = header(exchange, "Origin");
            if (!settings.origins().contains(origin) || !allowedHosts.contains(header(exchange, "Host"))) {
                respond(exchange, 403, message("Only this cluster's console may use the fault server."));
                return;
            }
            setCorsHeaders(exchange.getResponseHeaders(), origin);
            if (exchange.getRequestMethod().equals("OPTIONS")) {
                exchange.sendResponseHeaders(204, NO_BODY);
            } else if (!hasValidKey(exchange)) {
                respond(exchange, 401, message("The fault server's key is missing or out of date. Reload the page."));
            } else {
                dispatch(exchange);
            }
        }
    }

    private static String header(HttpExchange exchange, String name) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst(name)).orElse("");
    }

    /** Compares in constant time, so that the response time does not reveal the key. */
    private boolean hasValidKey(HttpExchange exchange) {
        return MessageDigest.isEqual(
                ("Bearer " + settings.key()).getBytes(StandardCharsets.UTF_8),
                header(exchange, "Authorization").getBytes(StandardCharsets.UTF_8));
    }

    private static void setCorsHeaders(Headers headers, String origin) {
        headers.set("Access-Control-Allow-Origin", origin);
        headers.set("Vary", "Origin");
        headers.set("Access-Control-Allow-Methods", "GET, POST");
        headers.set("Access-Control-Allow-Headers", "authorization, content-type");
        headers.set("Access-Control-Max-Age", "600");
    }

    private void dispatch(HttpExchange exchange) throws IOException {
        switch (exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath()) {
            case "GET /state" -> getState(exchange);
            case "POST /do" -> postAction(exchange);
            default -> respond(exchange, 404, message("Not found. Use GET /state or POST /do."));
        }
    }

    private void getState(HttpExchange exchange) throws IOException {
        try {
            respond(exchange, 200, actions.state());
        } catch (UserError e) {
            respond(exchange, 409, message(e.getMessage()));
        }
    }

    private void postAction(HttpExchange exchange) throws IOException {
        Optional<Action> action = readAction(exchange);
        if (action.isEmpty()) {
            respond(exchange, 400, message("Invalid action or process name. Nothing was changed."));
            return;
        }
        LocalCli.Result result = actions.run(action.get());
        respond(exchange, result.succeeded() ? 200 : 409, message(result.output()));
    }

    private static Optional<Action> readAction(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES);
        try {
            return Action.parse(new JsonObject(Buffer.buffer(body)));
        } catch (DecodeException malformed) {
            return Optional.empty();
        }
    }

    private static JsonObject message(String text) {
        return new JsonObject().put("message", text);
    }

    private static void respond(HttpExchange exchange, int status, JsonObject body) throws IOException {
        byte[] bytes = body.toBuffer().getBytes();
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }
}
