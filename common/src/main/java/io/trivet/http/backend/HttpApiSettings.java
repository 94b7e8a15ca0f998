package io.trivet.http.backend;

import io.trivet.memory.MemoryBudget;
import io.trivet.memory.MemoryBudget.Priority;
import io.trivet.settings.Configuration;
import io.trivet.settings.HttpSettings;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The limits of the HTTP interface, and who may use it. */
public record HttpApiSettings(Sizes sizes, Capacity capacity, Timeouts timeouts, Access access) {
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
            Setting.of("MAX_VALUE_SIZE", VALUE_SIZE, "1MiB", "The largest value that is stored.");
    private static final Setting<Long> MAX_BATCH_SIZE = Setting.of(
            "MAX_BATCH_SIZE", BATCH_SIZE, "8MiB", "The largest batch, and the largest JSON that holds a value.");
    private static final Setting<Integer> MAX_REQUESTS = Setting.of(
            "MAX_REQUESTS",
            SettingType.integer(1, 1_000_000),
            "4096",
            "The maximum number of concurrent requests for keys; further ones get 503. The actual"
                    + " limit starts at 256. It rises while requests are fast, and falls as low as 32 while"
                    + " most take over 1/25 of `REQUEST_TIMEOUT`.");
    private static final Setting<Long> MAX_REQUEST_BYTES = Setting.of(
            "MAX_REQUEST_BYTES",
            POSITIVE_SIZE,
            "64MiB",
            "The memory for the content of requests and answers; further requests get 503. It is"
                    + " never more than a fifth of the heap.");
    private static final Setting<Integer> MAX_CONNECTIONS = Setting.of(
            "MAX_CONNECTIONS",
            SettingType.integer(1, 1_000_000),
            "4096",
            "The maximum number of HTTP connections; further ones are closed.");
    private static final Setting<Optional<Integer>> MAX_CONNECTIONS_PER_ADDRESS = Setting.optional(
            "MAX_CONNECTIONS_PER_ADDRESS",
            SettingType.integer(1, 1_000_000),
            "How many connections one IP address may hold; further ones are closed. The default is half of"
                    + " `MAX_CONNECTIONS`. Loopback addresses are exempt. Raise it if all clients come through one"
                    + " proxy.");
    private static final Setting<Duration> REQUEST_TIMEOUT =
            Setting.of("REQUEST_TIMEOUT", TIMEOUT, "5s", "The time limit of a request without a `timeout` parameter.");
    private static final Setting<Duration> CONTENT_TIMEOUT = Setting.of(
            "CONTENT_TIMEOUT",
            AT_LEAST_A_SECOND,
            "30s",
            "How long the content of a request may take to arrive, and a client to read its answer.");
    private static final Setting<Duration> IDLE_TIMEOUT = Setting.of(
            "IDLE_TIMEOUT", LONGER_THAN_ANY_REQUEST, "60s", "A connection that is idle for this long is closed.");

    private static final SettingGroup.Rule SIZES_FIT = new SettingGroup.Rule(
            List.of(MAX_VALUE_SIZE, MAX_BATCH_SIZE, MAX_REQUEST_BYTES),
            settings -> settings.get(MAX_VALUE_SIZE) <= settings.get(MAX_BATCH_SIZE)
                    && settings.get(MAX_BATCH_SIZE) <= settings.get(MAX_REQUEST_BYTES),
            "MAX_VALUE_SIZE must not exceed MAX_BATCH_SIZE,"
                    + " and MAX_BATCH_SIZE must not exceed MAX_REQUEST_BYTES.");

    private static final SettingGroup.Rule BATCH_FITS_HEAP = new SettingGroup.Rule(
            List.of(MAX_BATCH_SIZE),
            settings -> settings.get(MAX_BATCH_SIZE)
                    <= Priority.BULK.of(MemoryBudget.ofHeap().limit()),
            "MAX_BATCH_SIZE is more than 7.5 % of the heap, so such a batch would always be rejected."
                    + " Lower it, or give Java more memory with -Xmx.");

    public static final SettingGroup GROUP = new SettingGroup(
            "Limits of HTTP",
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

    public static final HttpApiSettings DEFAULTS =
            new HttpApiSettings(Sizes.DEFAULTS, Capacity.DEFAULTS, Timeouts.DEFAULTS, Access.DEFAULTS);

    /**
     * All in bytes.
     *
     * @param value the largest value
     * @param batch the largest content of a batch, and of any JSON that holds a value
     * @param page about how much of keys and values a page of a list holds
     * @param line the longest request line
     * @param headers the longest header section
     */
    public record Sizes(int value, int batch, int page, int line, int headers) {
        public static final Sizes DEFAULTS = new Sizes(1 << 20, 8 << 20, 1 << 20, 16 << 10, 16 << 10);

        public Sizes {
            Check.that(value > 0 && batch > 0 && page > 0 && line > 0 && headers > 0, "sizes are above 0");
        }
    }

    /**
     * What one process takes on at once; what is over it is refused.
     *
     * @param requests that read or write keys
     * @param bytes of content, of requests and of answers
     */
    public record Capacity(int requests, long bytes, int connections, int connectionsPerAddress) {
        public static final Capacity DEFAULTS = new Capacity(4_096, 64L << 20, 4_096);

        public Capacity {
            Check.that(requests > 0 && bytes > 0 && connections > 0 && connectionsPerAddress > 0, "limits are above 0");
        }

        /** One address may hold half of the connections. */
        public Capacity(int requests, long bytes, int connections) {
            this(requests, bytes, connections, (connections + 1) / 2);
        }

        Capacity withConnectionsPerAddress(int limit) {
            return new Capacity(requests, bytes, connections, limit);
        }
    }

    /**
     * All in milliseconds.
     *
     * @param timeout of a call that names none
     * @param content how long a request's content may take to arrive
     * @param linger how long a refused request's content is read and thrown away, so that its sender sees the refusal
     * @param idle a connection on which nothing moves for so long is closed
     */
    public record Timeouts(long requestMillis, long bodyMillis, long lingerMillis, long idleMillis) {
        public static final Timeouts DEFAULTS = new Timeouts(5_000, 30_000, 2_000, 60_000);

        public Timeouts {
            Check.that(requestMillis > 0 && bodyMillis > 0 && lingerMillis > 0 && idleMillis > 0, "times are above 0");
        }
    }

    /**
     * Who may use it.
     *
     * @param token that requests must bear, if one is set
     * @param hosts names by which this process may be addressed besides {@code localhost} and numeric addresses
     */
    public record Access(Optional<String> token, List<String> hosts) {
        public static final Access DEFAULTS = new Access(Optional.empty(), List.of());

        /** In the list of hosts: any name will do. */
        public static final String ANY_HOST = "*";

        public Access {
            hosts = List.copyOf(hosts);
            Check.that(token.filter(String::isBlank).isEmpty(), "a token is not blank");
        }

        /** Whatever name others are told to reach this process by is one of its own. */
        static Access of(HttpSettings http) {
            List<String> hosts = new ArrayList<>(http.allowedHosts());
            hosts.add(http.advertisedHost());
            http.publicUrl().map(URI::getHost).ifPresent(hosts::add);
            return new Access(http.token(), hosts);
        }
    }

    /** @param http who may use it, which is said there */
    public static HttpApiSettings read(Configuration configuration, HttpSettings http) {
        Sizes sizes = new Sizes(
                configuration.get(MAX_VALUE_SIZE).intValue(),
                configuration.get(MAX_BATCH_SIZE).intValue(),
                Sizes.DEFAULTS.page(),
                Sizes.DEFAULTS.line(),
                Sizes.DEFAULTS.headers());
        Capacity capacity = new Capacity(
                configuration.get(MAX_REQUESTS),
                configuration.get(MAX_REQUEST_BYTES),
                configuration.get(MAX_CONNECTIONS));
        capacity = configuration
                .get(MAX_CONNECTIONS_PER_ADDRESS)
                .map(capacity::withConnectionsPerAddress)
                .orElse(capacity);
        Timeouts timeouts = new Timeouts(
                configuration.get(REQUEST_TIMEOUT).toMillis(),
                configuration.get(CONTENT_TIMEOUT).toMillis(),
                Timeouts.DEFAULTS.lingerMillis(),
                configuration.get(IDLE_TIMEOUT).toMillis());
        return new HttpApiSettings(sizes, capacity, timeouts, Access.of(http));
    }

    public HttpApiSettings with(Sizes other) {
        return new HttpApiSettings(other, capacity, timeouts, access);
    }

    public HttpApiSettings with(Capacity other) {
        return new HttpApiSettings(sizes, other, timeouts, access);
    }

    public HttpApiSettings with(Timeouts other) {
        return new HttpApiSettings(sizes, capacity, other, access);
    }

    public HttpApiSettings with(Access other) {
        return new HttpApiSettings(sizes, capacity, timeouts, other);
    }

    /** A class of its own: the parts must not initialize the whole, which needs their defaults to be there. */
    private static final class Check {
        static void that(boolean condition, String text) {
            if (!condition) {
                throw new IllegalArgumentException("not so: " + text);
            }
        }
    }
}
