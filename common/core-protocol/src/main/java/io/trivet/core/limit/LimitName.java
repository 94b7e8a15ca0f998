package io.trivet.core.limit;

import java.util.Locale;

/** Names every limit of a node. docs/internals/limits.md says how to add one. */
public enum LimitName {
    MEMORY("bytes that the node holds for clients and for other nodes"),

    HTTP_MEMORY("bytes that the node holds for clients"),
    HTTP_CONNECTION_MEMORY("bytes of unfinished requests and unread responses"),
    HTTP_REQUEST_MEMORY("bytes of the bodies that the node is working on"),
    HTTP_EVENT_MEMORY("bytes of unread watch events on one event loop"),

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
    BACKUP_SESSIONS("backups that read from one storage thread"),
    BACKUP_CHANGES("bytes of the keys of one storage thread that have changed during backups"),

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

    /** Describes what the limit counts. */
    public String counts() {
        return counts;
    }

    public Use use() {
        return use;
    }
}
