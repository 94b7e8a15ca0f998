package io.trivet.transport.message;

import static io.trivet.core.data.ByteReader.require;

import io.trivet.core.data.ByteReader;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Defines all event bus addresses.
 *
 * <table>
 * <caption>Addresses</caption>
 * <tr><td>{@code trivet.heartbeats2}</td><td>published: {@link Heartbeat}</td></tr>
 * <tr><td>{@code trivet.greetings}</td><td>published: the port of each node's event bus</td></tr>
 * <tr><td>{@code seeds.CLUSTER_NAME}</td><td>published to the seed nodes: the same greeting</td></tr>
 * <tr><td>{@code trivet.maps}</td><td>published: chosen cluster maps, whole or as diffs</td></tr>
 * <tr><td>{@code trivet.ping-alarms}</td><td>published: an empty message, because a ping is delayed</td></tr>
 * <tr><td>{@code trivet.NODE.SESSION.ENDPOINT}</td><td>sent: message batches, to one RPC endpoint</td></tr>
 * <tr><td>{@code trivet.NODE.SESSION.heartbeat}</td><td>sent: {@link Heartbeat}s, to one session</td></tr>
 * <tr><td>{@code trivet.NODE.SESSION.relay}</td><td>sent: relay messages, to one session</td></tr>
 * <tr><td>{@code here.ENDPOINT}</td><td>an RPC endpoint of the same node; never on the event bus</td></tr>
 * </table>
 *
 * <p>Each start of a node is a new session, so a node never receives a message that was sent to an earlier process.
 */
public final class EventBusAddresses {
    public static final String HEARTBEATS = "trivet.heartbeats2";
    public static final String MAPS = "trivet.maps";
    public static final String GREETINGS = "trivet.greetings";
    public static final String PING_ALARMS = "trivet.ping-alarms";

    /** Nodes only listen here. A starting node of Trivet 1 would exit if it heard of a later cluster version. */
    public static final String HEARTBEATS_OF_TRIVET_1 = "trivet.heartbeats";

    /** The cluster's name follows. A copy of a cluster has the same id and seed nodes, but must not be admitted. */
    public static final String SEED_GREETINGS_PREFIX = "seeds.";

    /** The RPC endpoint on a node's main event loop. That loop's gateway and the controller use it. */
    public static final String MAIN_ENDPOINT = "main";

    /** The RPC endpoint of a lane has this name, followed by the lane's number. */
    public static final String LANE_ENDPOINT_PREFIX = "lane";

    /** Receives heartbeats that are sent to this node only. */
    public static final String HEARTBEAT_ENDPOINT = "heartbeat";

    /** Receives probes, and messages to forward to another node: see {@code RelayTransport}. */
    public static final String RELAY_ENDPOINT = "relay";

    private static final String LOCAL_PREFIX = "here.";
    private static final int MAX_LENGTH = 512;
    private static final int SESSION_BYTES = 6;

    private EventBusAddresses() {}

    public static String newSession(RandomGenerator generator) {
        byte[] random = new byte[SESSION_BYTES];
        generator.nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    public static String laneEndpoint(int number) {
        return LANE_ENDPOINT_PREFIX + number;
    }

    /** The RPC endpoint of the gateway that shares a lane's event loop. */
    public static String gatewayEndpoint(int lane) {
        return "gateway" + lane;
    }

    /** A single lane leaves HTTP to the main event loop. A second gateway would only halve the batches. */
    public static boolean lanesHaveGateways(int lanes) {
        return lanes > 1;
    }

    /** Returns the lane that owns a partition. Lane 0 owns the cluster map's partition, -1. */
    public static int laneOf(int partition, int lanes) {
        return partition < 0 ? 0 : partition % Math.max(1, lanes);
    }

    public static String remote(String node, String session, String endpoint) {
        return sessionPrefix(node, session) + endpoint;
    }

    /** Returns an address that works only within this node, even without a session. */
    public static String local(String endpoint) {
        return LOCAL_PREFIX + endpoint;
    }

    public static String sessionPrefix(String node, String session) {
        return "trivet." + node + "." + session + ".";
    }

    public static String sessionPrefixOf(String address) {
        return address.substring(0, address.lastIndexOf('.') + 1);
    }

    /** Returns empty for a topic. */
    public static Optional<String> sessionOf(String address) {
        String[] parts = address.split("\\.");
        return parts.length < 4 ? Optional.empty() : Optional.of(parts[parts.length - 2]);
    }

    /** Reads an address that will be remembered, so its length needs a limit. */
    public static String read(ByteReader in) {
        String address = in.readString();
        require(address.length() <= MAX_LENGTH, "address too long");
        return address;
    }

    public static boolean isLocal(String address) {
        return address.startsWith(LOCAL_PREFIX);
    }

    public static String localEndpointName(String address) {
        return address.substring(LOCAL_PREFIX.length());
    }
}
