package io.trivet.http.server;

import io.netty.util.NetUtil;
import io.trivet.http.backend.HttpApiSettings.Access;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Checks the Host and Origin headers of a request. The Host check stops DNS rebinding. The Origin check stops other
 * sites from writing through a visitor's browser.
 */
final class AccessGuard {
    private static final Set<HttpMethod> SAFE_METHODS = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    private final Set<String> hosts = new HashSet<>();

    /** A one-entry cache, because almost all requests name the same host. */
    private final AtomicReference<CheckedHost> lastHost =
            new AtomicReference<>(new CheckedHost("localhost", new Authority("localhost", OptionalInt.empty()), true));

    private record CheckedHost(String text, Authority authority, boolean allowed) {}

    AccessGuard(Access access) {
        access.hosts().forEach(host -> hosts.add(host.toLowerCase(Locale.ROOT)));
    }

    /** Throws a {@link ProblemException} if access is denied. */
    void check(HttpMethod method, HttpVersion version, MultiMap headers, RequestTarget target) {
        Optional<Authority> host = checkHost(version, headers.getAll(HttpHeaders.HOST), target);
        if (!SAFE_METHODS.contains(method)) {
            headers.getAll(HttpHeaders.ORIGIN).forEach(origin -> checkOrigin(origin, host));
        }
    }

    private Optional<Authority> checkHost(HttpVersion version, List<String> headers, RequestTarget target) {
        if (headers.size() > 1 || headers.isEmpty() && version != HttpVersion.HTTP_1_0) {
            throw new ProblemException(ProblemType.MALFORMED_REQUEST, "The request must have exactly one Host header.");
        }
        Optional<String> requested =
                target.authority().or(() -> headers.isEmpty() ? Optional.empty() : Optional.of(headers.get(0)));
        return requested.map(this::requireAllowed);
    }

    private Authority requireAllowed(String text) {
        CheckedHost checked = parseHost(text);
        if (!checked.allowed) {
            throw new ProblemException(
                    ProblemType.HOST_NOT_ALLOWED,
                    "This node does not accept the host name '" + checked.authority.host()
                            + "'. To allow it, add it to the setting ALLOWED_HOSTS.");
        }
        return checked.authority;
    }

    private CheckedHost parseHost(String text) {
        CheckedHost last = lastHost.get();
        if (last.text.equals(text)) {
            return last;
        }
        Authority authority = Authority.parse(text)
                .orElseThrow(() -> new ProblemException(
                        ProblemType.MALFORMED_REQUEST,
                        "The host of the request must have the form host or host:port."));
        CheckedHost checked = new CheckedHost(text, authority, isAllowed(authority));
        lastHost.set(checked);
        return checked;
    }

    private boolean isAllowed(Authority requested) {
        String host = requested.host();
        return requested.isNumeric()
                || host.equals("localhost")
                || host.endsWith(".localhost")
                || hosts.contains(host)
                || hosts.contains(Access.ANY_HOST);
    }

    private static void checkOrigin(String origin, Optional<Authority> host) {
        int end = origin.indexOf("://");
        int defaultPort = origin.startsWith("https:") ? HTTPS_PORT : HTTP_PORT;
        Optional<Authority> page = end < 0 ? Optional.empty() : Authority.parse(origin.substring(end + 3));
        boolean same = page.isPresent()
                && host.isPresent()
                && page.get().host().equals(host.get().host())
                && page.get().portOr(defaultPort) == host.get().portOr(defaultPort);
        if (!same) {
            throw new ProblemException(
                    ProblemType.ORIGIN_NOT_ALLOWED,
                    "Cross-origin writes are not allowed. Nothing was changed."
                            + " If your client is not a browser, omit the Origin header.");
        }
    }

    /** A host with an optional port. User information is not allowed. */
    private record Authority(String host, OptionalInt port) {
        private static final int MAX_PORT = 65_535;

        static Optional<Authority> parse(String text) {
            int colon = text.startsWith("[") ? text.indexOf(':', text.indexOf(']') + 1) : text.indexOf(':');
            String host = (colon < 0 ? text : text.substring(0, colon)).toLowerCase(Locale.ROOT);
            String port = colon < 0 ? "" : text.substring(colon + 1);
            boolean digits = port.length() <= 5 && port.chars().allMatch(c -> c >= '0' && c <= '9');
            if (!isHost(host) || !digits || !port.isEmpty() && Integer.parseInt(port) > MAX_PORT) {
                return Optional.empty();
            }
            return Optional.of(
                    new Authority(host, port.isEmpty() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(port))));
        }

        private static boolean isHost(String host) {
            if (host.startsWith("[")) {
                return isNumeric(host);
            }
            return !host.isEmpty()
                    && host.chars()
                            .allMatch(c ->
                                    c < 0x7F && (Character.isLetterOrDigit(c) || c == '-' || c == '.' || c == '_'));
        }

        /** IP addresses are immune to DNS rebinding. */
        boolean isNumeric() {
            return isNumeric(host);
        }

        private static boolean isNumeric(String host) {
            if (host.startsWith("[")) {
                return host.length() > 3
                        && host.endsWith("]")
                        && host.substring(1, host.length() - 1)
                                .chars()
                                .allMatch(c -> Character.digit(c, 16) >= 0 || c == ':' || c == '.');
            }
            return NetUtil.isValidIpV4Address(host);
        }

        int portOr(int defaultPort) {
            return port.orElse(defaultPort);
        }
    }
}
