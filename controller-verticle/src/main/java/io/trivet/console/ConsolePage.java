package io.trivet.console;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Serves the page's files, which hold no secret and need no token. Each is read once, when it is first asked for; there
 * is a handful of them, and what is not among them is not remembered.
 */
public final class ConsolePage implements Handler<RoutingContext> {
    private static final String PREFIX = "/console/";
    private static final Pattern PATH = Pattern.compile("(?:[a-z0-9-]+/)?[a-z0-9-]+\\.[a-z]+");

    private final Vertx vertx;
    private final PagePolicy policy;
    private final Map<String, StaticFile> cache = new HashMap<>();

    public ConsolePage(Vertx vertx, PagePolicy policy) {
        this.vertx = vertx;
        this.policy = policy;
    }

    public void mount(Router router) {
        router.get("/").handler(this);
        router.getWithRegex(PREFIX + PATH.pattern()).handler(this);
    }

    @Override
    public void handle(RoutingContext context) {
        fileOf(context.request().path())
                .map(this::find)
                .orElse(Future.succeededFuture(Optional.empty()))
                .onSuccess(found -> found.ifPresentOrElse(file -> send(context, file), context::next))
                .onFailure(context::fail);
    }

    /** By the path as it was sent: the router goes by a tidied one, in which {@code //} and {@code /a/../} are gone. */
    static Optional<String> fileOf(String rawPath) {
        if (rawPath.equals("/")) {
            return Optional.of("index.html");
        }
        return Optional.of(rawPath)
                .filter(path -> path.startsWith(PREFIX))
                .map(path -> path.substring(PREFIX.length()))
                .filter(path -> PATH.matcher(path).matches());
    }

    private Future<Optional<StaticFile>> find(String path) {
        if (cache.containsKey(path)) {
            return Future.succeededFuture(Optional.of(cache.get(path)));
        }
        return vertx.executeBlocking(() -> StaticFile.read(path))
                .onSuccess(found -> found.ifPresent(file -> cache.put(path, file)));
    }

    private void send(RoutingContext context, StaticFile file) {
        HttpServerResponse response = context.response();
        policy.headers().forEach(response::putHeader);
        response.putHeader(HttpHeaders.CONTENT_TYPE, file.type())
                .putHeader(HttpHeaders.ETAG, file.etag())
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-cache");
        if (file.etag().equals(context.request().getHeader(HttpHeaders.IF_NONE_MATCH))) {
            response.setStatusCode(304).end();
        } else {
            response.end(file.content());
        }
    }

    /**
     * A file of the page.
     *
     * @param etag changes when the content does
     */
    record StaticFile(String type, Buffer content, String etag) {
        private static final Map<String, String> TYPES = Map.of(
                "html", "text/html; charset=utf-8",
                "css", "text/css; charset=utf-8",
                "js", "text/javascript; charset=utf-8",
                "json", "application/json",
                "svg", "image/svg+xml");

        /** From the archive, by its path below this package's resources; blocks while it is read. */
        static Optional<StaticFile> read(String path) {
            Optional<String> type = Optional.ofNullable(TYPES.get(path.substring(path.lastIndexOf('.') + 1)));
            try (InputStream in = StaticFile.class.getResourceAsStream("page/" + path)) {
                if (in == null || type.isEmpty()) {
                    return Optional.empty();
                }
                byte[] bytes = in.readAllBytes();
                return Optional.of(new StaticFile(type.get(), Buffer.buffer(bytes), etag(bytes)));
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        }

        private static String etag(byte[] bytes) {
            CRC32 sum = new CRC32();
            sum.update(bytes);
            return "\"%08x-%x\"".formatted(sum.getValue(), bytes.length);
        }
    }
}
