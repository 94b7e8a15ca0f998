package io.trivet.core.limit;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Names every limit of a node. docs/internals/limits.md says how to add one. */
public enum LimitName {
    MEMORY("bytes that the node holds for clients and for other nodes"),

    HTTP_MEMORY("bytes that the node holds for clients", Use.HELD),
    HTTP_CONNECTION_MEMORY("bytes of unfinished requests and unread responses", Use.HELD),
    HTTP_REQUEST_MEMORY("bytes of the bodies that the node is working on"),
    HTTP_LARGE_BODIES("bytes of the large bodies in connections and in running requests", Use.HELD),
    HTTP_EVENT_MEMORY("bytes of unread watch events on one event loop", Use.HELD),
    HTTP_WATCH_BACKLOG("bytes of the unread events of one watch stream", Use.HELD),
    HTTP_WATCHERS("watch streams and long polls", Use.HELD),
    HTTP_BACKUPS("backups that the node is sending", Use.HELD),
    HTTP_CONNECTIONS("open HTTP connections", Use.HELD),
    HTTP_REQUESTS("running requests for keys on one event loop"),
    HTTP_BULK_REQUESTS("running requests with many operations on one event loop"),
    HTTP_TRANSFERS("running transfers of large values and pages on one event loop"),
    HTTP_SNAPSHOTS("running snapshots on one event loop"),
    HTTP_QUEUE("bytes of the requests that wait in one queue"),
    HTTP_RENEWALS("renewals of leases that bypass the queue of one event loop"),
    HTTP_RENEWAL_BATCHES("batches of renewals that bypass the queue of one event loop"),

    CONNECTIONS_PER_ADDRESS("HTTP connections from one IP address", Use.HELD),
    CONSOLE_PAGES("open pages of the console", Use.HELD),
    LOCK_SIZE("bytes of the holders and waiters of one lock; the metrics show only its refusals"),
    CLIENT_HANDSHAKES("bytes of the unfinished TLS handshakes of HTTP clients on one event loop"),
    NODE_CONNECTIONS("connections that one cluster port has accepted", Use.CACHE),
    NODE_FRAMES("bytes of the incomplete frames on one cluster port"),
    NODE_HANDSHAKES("unfinished TLS handshakes on one cluster port"),
    OIDC_CHECKS("requests that wait for the check of a new OpenID Connect token"),
    OIDC_TOKENS("bytes of the remembered OpenID Connect tokens", Use.CACHE),
    AUDIT_QUEUE("bytes of the unwritten lines of one audit file"),

    GATEWAY_OPERATIONS("operations in progress at one gateway"),
    LEADER_OPERATIONS("operations in progress at one partition"),
    CACHED_KEYS("keys in the cache of one partition", Use.CACHE),
    CACHED_VALUES("bytes of cached values on one storage thread", Use.CACHE),
    LOADING_VALUES("bytes of the values that one storage thread is loading"),
    PACKED_ROWS("bytes of the packed keys of one storage thread", Use.CACHE),
    CACHED_FOLDERS("bytes of the cached folders of one storage thread", Use.CACHE),
    KEYS_IN_DOUBT("keys of one partition whose damaged row cannot be repaired yet"),
    MISSED_KEYS("keys of one partition that a replica is known to have missed"),
    BACKGROUND_SCANS("pages that one storage thread compares or copies at a time"),
    VERIFICATION_SCANS("pages that the new leaders of one storage thread verify at a time"),
    SNAPSHOT_MEMORY("bytes that one storage thread keeps for running snapshots"),
    WATCH_HISTORY("bytes of the recent changes of one watched partition", Use.CACHE),
    WATCH_POLLS("gateways that wait for the changes of one storage thread"),
    WATCH_CATCH_UPS("polls of one gateway for the watchers that catch up"),
    WATCH_SCANS("prefixes that one storage thread scans for watches that catch up"),
    BACKUP_SESSIONS("backups that read from one storage thread", Use.HELD),
    BACKUP_CHANGES("bytes of the keys of one storage thread that have changed during backups"),
    QUOTA_ALLOWANCE("bytes that one partition has accepted beyond a full quota", Use.CACHE),

    REPLICA_REQUESTS("large or slow requests of one storage thread that replicas have not answered"),
    RPC_ADDRESSES("addresses with which one event loop exchanges messages", Use.CACHE),
    RPC_REQUESTS("unanswered requests of one event loop"),
    RPC_ADDRESS_REQUESTS("unanswered requests to one address"),
    RPC_ADDRESS_BYTES("bytes of the unanswered requests to one address"),
    RPC_SEND_QUEUE("bytes of unsent messages and unconfirmed rows for one address"),
    RPC_INBOX("bytes of the messages that wait for one event loop"),
    RPC_RECEIVED_REQUESTS("requests of other nodes in progress on one event loop"),
    RPC_LARGE_BATCHES("large messages that one event loop has received only in part"),
    RPC_RELAY("bytes that the node is relaying to one other node");

    /** Says what the use does once the load has ended. */
    public enum Use {
        /** It returns to zero. */
        WORK,
        /** It returns to zero when the clients disconnect. They may keep it full until then, so it is never stuck. */
        HELD,
        /** It may stay. */
        CACHE
    }

    private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');
    private final String counts;
    private final Use use;

    LimitName(String counts) {
        this(counts, Use.WORK);
    }

    LimitName(String counts, Use use) {
        this.counts = counts;
        this.use = use;
    }

    /** Returns the name that users see in errors and metrics. */
    public String label() {
        return label;
    }

    /** Returns the words for an error message. They survive the way between nodes, where a failure is only text. */
    public String reached() {
        return "the limit " + label + " is reached";
    }

    /** Finds the limit whose {@link #reached} is part of a failure's message. */
    public static Optional<LimitName> causeOf(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        return Stream.of(values())
                .filter(name -> message.contains(name.reached()))
                .findFirst();
    }

    /** Describes what the limit counts. */
    public String counts() {
        return counts;
    }

    public Use use() {
        return use;
    }
}
