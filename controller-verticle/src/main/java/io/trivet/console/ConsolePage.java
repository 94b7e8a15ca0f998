package io.trivet.console;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.zip.CRC32;

/**
 * Serves the console's static files. They contain no secrets and need no token. Only existing files are cached, so
 * requests cannot make the cache grow without bound.
 */
final class ConsolePage {
    private static final String PREFIX = "/console/";
    private static final String FILE = "(?:[a-z0-9-]+/)?[a-z0-9-]+\\.[a-z]+";
    /**
     * The page may run only its own scripts, never parses text as markup, and connects only to this controller, the
     * fault server and the provider for sign-ins. A stored value therefore cannot run as code.
     */
    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
                    + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
                    + "require-trusted-types-for 'script'; trusted-types 'none'; connect-src 'self'";

    private final Vertx vertx;
    private final Map<String, String> securityHeaders;
    private final Map<String, StaticFile> cache = new HashMap<>();

    ConsolePage(Vertx vertx, Optional<URI> faultServer, Optional<URI> issuer) {
        this.vertx = vertx;
        this.securityHeaders = Map.of(
                "Content-Security-Policy",
                        CONTENT_SECURITY_POLICY
                                + faultServer.map(url -> " " + url).orElse("")
                                + issuer.map(url -> " " + url.getScheme() + "://" + url.getRawAuthority())
                                        .orElse(""),
                "X-Content-Type-Options", "nosniff",
                "Referrer-Policy", "no-referrer",
                "Cross-Origin-Opener-Policy", "same-origin",
                "Cross-Origin-Resource-Policy", "same-origin");
    }

    /** Matches the raw path. Normalizing it would remove {@code //} and {@code ..}, and fail on a malformed escape. */
    void mount(Router router) {
        router.get("/").useNormalizedPath(false).handler(context -> serve(context, "index.html"));
        router.getWithRegex(PREFIX + FILE)
                .useNormalizedPath(false)
                .handler(context -> serve(context, context.request().path().substring(PREFIX.length())));
    }

    private void serve(RoutingContext context, String path) {
        find(path)
                .onSuccess(found -> found.ifPresentOrElse(file -> send(context, file), context::next))
                .onFailure(context::fail);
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
        securityHeaders.forEach(response::putHeader);
        response.putHeader(HttpHeaders.CONTENT_TYPE, file.type())
                .putHeader(HttpHeaders.ETAG, file.etag())
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-cache");
        if (file.etag().equals(context.request().getHeader(HttpHeaders.IF_NONE_MATCH))) {
            response.setStatusCode(304).end();
        } else {
            response.end(file.content());
        }
    }

    private record StaticFile(String type, Buffer content, String etag) {
        private static final Map<String, String> TYPES = Map.of(
                "html", "text/html; charset=utf-8",
                "css", "text/css; charset=utf-8",
                "js", "text/javascript; charset=utf-8",
                "svg", "image/svg+xml");
        private static final Map<String, String> UPLOT_FILES =
                Map.of("js/uplot.js", "uPlot.esm.js", "css/uplot.css", "uPlot.min.css");
        private static final String UPLOT_PROPERTIES = "/META-INF/maven/org.webjars.npm/uplot/pom.properties";

        /** Reads a file from the class path. Blocks. */
        static Optional<StaticFile> read(String path) {
            Optional<String> type = Optional.ofNullable(TYPES.get(path.substring(path.lastIndexOf('.') + 1)));
            try (InputStream in = StaticFile.class.getResourceAsStream(resourceOf(path))) {
                if (in == null || type.isEmpty()) {
                    return Optional.empty();
                }
                byte[] bytes = in.readAllBytes();
                return Optional.of(new StaticFile(type.get(), Buffer.buffer(bytes), etag(bytes)));
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        }

        /** The chart library comes from its WebJar, whose paths contain the version. */
        private static String resourceOf(String path) throws IOException {
            if (!UPLOT_FILES.containsKey(path)) {
                return "page/" + path;
            }
            Properties webJar = new Properties();
            try (InputStream in = StaticFile.class.getResourceAsStream(UPLOT_PROPERTIES)) {
                webJar.load(in);
            }
            return "/META-INF/resources/webjars/uplot/" + webJar.get("version") + "/dist/" + UPLOT_FILES.get(path);
        }

        private static String etag(byte[] bytes) {
            CRC32 sum = new CRC32();
            sum.update(bytes);
            return "\"%08x-%x\"".formatted(sum.getValue(), bytes.length);
        }
    }
}
