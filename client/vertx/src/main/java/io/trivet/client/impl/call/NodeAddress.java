package io.trivet.client.impl.call;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/** The scheme, host and port of a node or a load balancer. */
record NodeAddress(boolean https, String host, int port) {
    /** Returns empty unless the text is an HTTP or HTTPS URL with nothing but a host and a port. */
    static Optional<NodeAddress> parse(String url) {
        try {
            URI uri = new URI(url);
            boolean https = "https".equalsIgnoreCase(uri.getScheme());
            boolean valid = (https || "http".equalsIgnoreCase(uri.getScheme()))
                    && uri.getHost() != null
                    && uri.getPort() != 0
                    && uri.getPort() <= 65_535
                    && uri.getUserInfo() == null
                    && uri.getPath().length() <= 1
                    && uri.getQuery() == null
                    && uri.getFragment() == null;
            int port = uri.getPort() > 0 ? uri.getPort() : https ? 443 : 80;
            return valid ? Optional.of(new NodeAddress(https, uri.getHost(), port)) : Optional.empty();
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }

    String url() {
        return (https ? "https://" : "http://") + host + ":" + port;
    }
}
