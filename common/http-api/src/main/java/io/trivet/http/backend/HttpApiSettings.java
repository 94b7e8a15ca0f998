package io.trivet.http.backend;

import io.trivet.auth.AuthSettings;
import io.trivet.memory.MemoryBudget;
import io.trivet.memory.MemoryBudget.Priority;
import io.trivet.settings.Configuration;
import io.trivet.settings.HttpListenerSettings;
import io.trivet.settings.HttpsSettings;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The limits, timeouts and access rules of the HTTP API. */
public record HttpApiSettings(Sizes sizes, Capacity capacity, Timeouts timeouts, Access access) {
    /** The TLS state of an idle connection takes up to a quarter of this, outside the memory budget. */
    private static final int HEAP_PER_TLS_CONNECTION = 64 << 10;

    private static final int PAGE_BYTES = 1 << 20;
    private static final int LINE_BYTES = 16 << 10;
    private static final int HEADER_BYTES = 16 << 10;
    private static final long LINGER_MILLIS = 2_000;

    private static final SettingType<Long> VALUE_SIZE =
            SettingType.SIZE.where(size -> size > 0 && size <= 2 << 20, "a size from 1B to 2MiB");
    private static final SettingType<Long> BATCH_SIZE =
            SettingType.SIZE.where(size -> size > 0 && size <= 64 << 20, "a size from 1B to 64MiB");
    private static final SettingType<Long> POSITIVE_SIZE =
            SettingType.SIZE.where(size -> size > 0, "a positive size such as 64KiB or 4MiB");
    private static final SettingType<Duration> TIMEOUT = SettingType.DURATION.where(
            time -> time.toMillis() >= 100 && time.toMillis() <= 30_000, "a duration from 100ms to 30s");
    private static final SettingType<Duration> AT_LEAST_A_SECOND =
            SettingType.DURATION.where(time -> time.toMillis() >= 1_000, "a duration of at least 1s");

    private static final SettingType<Duration> LONGER_THAN_ANY_REQUEST = SettingType.DURATION.where(
            time -> time.toMillis() > 30_000, "a duration above 30s (the longest request timeout)");

    private static final Setting<Long> MAX_VALUE_SIZE =
            Setting.of("MAX_VALUE_SIZE", VALUE_SIZE, "1MiB", "The maximum size of a value.");
    private static final Setting<Long> MAX_BATCH_SIZE =
            Setting.of("MAX_BATCH_SIZE", BATCH_SIZE, "8MiB", "The maximum body size of a batch, or of a PUT to `/kv`.");
    private static final Setting<Integer> MAX_REQUESTS = Setting.of(
            "MAX_REQUESTS",
            SettingType.integer(1, 1_000_000),
            "4096",
            "The maximum number of requests for keys that run at a time; further ones wait."
                    + " The actual limit starts at 64 on each event loop."
                    + " It rises while requests are fast, and falls as low as 32 while the load makes them slow.");
    private static final Setting<Long> MAX_REQUEST_BYTES = Setting.of(
            "MAX_REQUEST_BYTES",
            POSITIVE_SIZE,
            "64MiB",
            "The memory for request and response bodies; further requests get 503."
                    + " For bodies above 64 KiB it is capped at about a tenth of the heap.");
    private static final Setting<Integer> MAX_CONNECTIONS = Setting.of(
            "MAX_CONNECTIONS",
            SettingType.integer(1, 1_000_000),
            "4096",
            "The maximum number of HTTP connections."
                    + " A further one replaces an unauthenticated one, or is closed."
                    + " With HTTPS it is capped at 16 for each MiB of heap.");
    private static final Setting<Optional<Integer>> MAX_CONNECTIONS_PER_ADDRESS = Setting.optional(
            "MAX_CONNECTIONS_PER_ADDRESS",
            SettingType.integer(1, 1_000_000),
            "How many connections one IP address may hold, with the same rule for further ones."
                    + " The default is half of `MAX_CONNECTIONS`. Loopback addresses are exempt."
                    + " Raise it if all clients come through one proxy.");
    private static final Setting<Duration> REQUEST_TIMEOUT =
            Setting.of("REQUEST_TIMEOUT", TIMEOUT, "5s", "The time limit of a request without a `timeout` parameter.");
    private static final Setting<Duration> CONTENT_TIMEOUT = Setting.of(
            "CONTENT_TIMEOUT",
            AT_LEAST_A_SECOND,
            "30s",
            "The time a client has to send a request body, or to read a response.");
    private static final Setting<Duration> IDLE_TIMEOUT = Setting.of(
            "IDLE_TIMEOUT", LONGER_THAN_ANY_REQUEST, "60s", "A connection that is idle for this long is closed.");

    private static final SettingGroup.Rule SIZES_FIT = new SettingGroup.Rule(
            List.of(MAX_VALUE_SIZE, MAX_BATCH_SIZE, MAX_REQUEST_BYTES),
            settings -> settings.get(MAX_VALUE_SIZE) <= settings.get(MAX_BATCH_SIZE)
                    && settings.get(MAX_BATCH_SIZE) <= settings.get(MAX_REQUEST_BYTES),
            "MAX_VALUE_SIZE must not exceed MAX_BATCH_SIZE, and MAX_BATCH_SIZE must not exceed"
                    + " MAX_REQUEST_BYTES.");

    private static final SettingGroup.Rule BATCH_FITS_HEAP = new SettingGroup.Rule(
            List.of(MAX_BATCH_SIZE),
            settings -> settings.get(MAX_BATCH_SIZE)
                    <= Priority.BULK.of(MemoryBudget.ofHeap().limit()),
            "MAX_BATCH_SIZE is more than 7.5 % of the heap, so such a batch would always be"
                    + " rejected. Lower it, or give Java more memory with -Xmx.");

    public static final SettingGroup GROUP = new SettingGroup(
            "HTTP limits",
            List.of(
                    MAX_VALUE_SIZE,
                    MAX_BATCH_SIZE,
                    MAX_REQUESTS,
                    MAX_REQUEST_BYTES,
                    MAX_CONNECTIONS,
                    MAX_CONNECTIONS_PER_ADDRESS,
                    REQUEST_TIMEOUT,
                    CONTENT_TIMEOUT,
                    IDLE_TIMEOUT),
            List.of(SIZES_FIT, BATCH_FITS_HEAP));

    /**
     * Size limits in bytes.
     *
     * @param batch limits the body of a batch, and any JSON body that wraps a value
     * @param page the approximate limit for the keys and values on one page of a listing
     * @param line limits the request line
     */
    public record Sizes(int value, int batch, int page, int line, int headers) {}

    /**
     * The load that one node accepts at a time.
     *
     * @param requests counts only requests that read or write keys
     * @param bytes counts request and response bodies
     */
    public record Capacity(int requests, long bytes, int connections, int connectionsPerAddress) {

        /** One address may hold half of the connections. */
        public Capacity(int requests, long bytes, int connections) {
            this(requests, bytes, connections, (connections + 1) / 2);
        }

        Capacity withConnectionsPerAddress(int limit) {
            return new Capacity(requests, bytes, connections, limit);
        }
    }

    /**
     * Time limits.
     *
     * @param requestMillis the default for requests without a {@code timeout} parameter
     * @param bodyMillis for receiving a request body, and for sending a response body
     * @param lingerMillis for discarding the body of a rejected request, so that the client can read the error
     */
    public record Timeouts(long requestMillis, long bodyMillis, long lingerMillis, long idleMillis) {}

    /**
     * Access rules.
     *
     * @param nodeCertificateName a certificate with this DNS name belongs to a node, and never to a user
     * @param hosts the allowed host names, in addition to {@code localhost} and IP addresses
     */
    public record Access(
            AuthSettings auth, String nodeCertificateName, List<String> hosts, boolean certificateRequired) {

        public static final String ANY_HOST = "*";

        public Access {
            hosts = List.copyOf(hosts);
        }

        /** Also allows the names that this node advertises. */
        static Access of(HttpListenerSettings http, AuthSettings auth, String nodeCertificateName) {
            List<String> hosts = new ArrayList<>(http.allowedHosts());
            hosts.add(http.advertisedHost());
            http.publicUrl().map(URI::getHost).ifPresent(hosts::add);
            return new Access(
                    auth,
                    nodeCertificateName,
                    hosts,
                    http.https()
                            .filter(HttpsSettings::requiresClientCertificates)
                            .isPresent());
        }
    }

    public static HttpApiSettings read(
            Configuration configuration, HttpListenerSettings http, String nodeCertificateName) {
        Sizes sizes = new Sizes(
                configuration.get(MAX_VALUE_SIZE).intValue(),
                configuration.get(MAX_BATCH_SIZE).intValue(),
                PAGE_BYTES,
                LINE_BYTES,
                HEADER_BYTES);
        long fitInHeap =
                http.https().isPresent() ? Runtime.getRuntime().maxMemory() / HEAP_PER_TLS_CONNECTION : Long.MAX_VALUE;
        Capacity capacity = new Capacity(configuration.get(MAX_REQUESTS), configuration.get(MAX_REQUEST_BYTES), (int)
                Math.min(configuration.get(MAX_CONNECTIONS), fitInHeap));
        capacity = configuration
                .get(MAX_CONNECTIONS_PER_ADDRESS)
                .map(capacity::withConnectionsPerAddress)
                .orElse(capacity);
        Timeouts timeouts = new Timeouts(
                configuration.get(REQUEST_TIMEOUT).toMillis(),
                configuration.get(CONTENT_TIMEOUT).toMillis(),
                LINGER_MILLIS,
                configuration.get(IDLE_TIMEOUT).toMillis());
        return new HttpApiSettings(
                sizes, capacity, timeouts, Access.of(http, AuthSettings.read(configuration), nodeCertificateName));
    }
}
