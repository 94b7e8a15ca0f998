package io.trivet.client.impl.call;

import io.trivet.api.WriteOptions;
import io.trivet.client.TrivetClientOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rejects invalid options with a message that names the option. No message repeats a value that could be secret. */
public final class OptionsCheck {
    public static final Duration MIN_TIMEOUT = Duration.ofMillis(100);
    private static final Duration MAX_TIMEOUT = Duration.ofDays(1);

    private OptionsCheck() {}

    /** Checks all options that need no file, and returns the addresses. */
    static List<NodeAddress> check(TrivetClientOptions options) {
        List<NodeAddress> addresses = addresses(options.getAddresses());
        timeoutMillis(options.getTimeout());
        require(options.getMaxConnections() > 0, "maxConnections", "must be positive");
        require(options.getMaxPendingCalls() > 0, "maxPendingCalls", "must be positive");
        require(options.getMaxPendingBytes() > 0, "maxPendingBytes", "must be positive");
        require(options.getMaxResponseBytes() > 0, "maxResponseBytes", "must be positive");
        if (options.getToken() != null) {
            headerValue("token", options.getToken());
            require(options.getTokenSupplier() == null, "token", "cannot be combined with 'tokenSupplier'");
        }
        boolean hasToken = options.getToken() != null || options.getTokenSupplier() != null;
        require(options.getTokenFile() == null || !hasToken, "tokenFile", "cannot be combined with another token");
        require(options.getCertPath() == null || options.getKeyPath() != null, "certPath", "requires 'keyPath'");
        require(options.getKeyPath() == null || options.getCertPath() != null, "keyPath", "requires 'certPath'");
        if (!addresses.get(0).https()) {
            String rule = "requires addresses that start with https://";
            require(options.getCaPath() == null, "caPath", rule);
            require(options.getCertPath() == null, "certPath", rule);
            require(options.getSslOptions() == null, "sslOptions", rule);
        }
        return addresses;
    }

    private static List<NodeAddress> addresses(List<String> urls) {
        require(!urls.isEmpty(), "addresses", "needs at least one URL, such as http://localhost:8000");
        List<NodeAddress> addresses = new ArrayList<>();
        for (String url : urls) {
            Optional<NodeAddress> address = NodeAddress.parse(url);
            if (address.isEmpty()) {
                throw invalid(
                        "addresses",
                        "needs URLs such as http://localhost:8000, with a scheme but no path or user"
                                + (urls.size() > 1 ? ". URL number " + (addresses.size() + 1) + " is not valid" : ""));
            }
            addresses.add(address.get());
            require(address.get().https() == addresses.get(0).https(), "addresses", "cannot mix http and https");
        }
        return addresses;
    }

    static long timeoutMillis(Duration timeout) {
        require(
                timeout.compareTo(MIN_TIMEOUT) >= 0 && timeout.compareTo(MAX_TIMEOUT) <= 0,
                "timeout",
                "must be between 100 ms and one day");
        return timeout.toMillis();
    }

    static String headerValue(String option, String value) {
        boolean valid = value != null && !value.isBlank();
        for (int i = 0; valid && i < value.length(); i++) {
            valid = value.charAt(i) >= ' ' && value.charAt(i) <= '~';
        }
        require(valid, option, "must be printable ASCII text without line breaks, and not empty");
        return value.strip();
    }

    /** Ignoring an option would leave a key without the expiry, the type or the limit that the caller expects. */
    public static void requireApplicable(String operation, WriteOptions options) {
        boolean put = operation.equals("put");
        boolean increment = operation.equals("increment");
        require(options.getTtl() == null || put || increment, "ttl", "applies only to a put or an increment");
        require(
                options.getContentType() == null || put || operation.equals("restore"),
                "contentType",
                "applies only to a put");
        require(options.getMin() == null || increment, "min", "applies only to an increment");
        require(options.getMax() == null || increment, "max", "applies only to an increment");
    }

    public static void require(boolean valid, String option, String rule) {
        if (!valid) {
            throw invalid(option, rule);
        }
    }

    static IllegalArgumentException invalid(String option, String rule) {
        return new IllegalArgumentException("The option '" + option + "' " + rule + ".");
    }
}
