package io.trivet.transport.message;

import io.trivet.core.codec.ByteReader;

/**
 * Every address there is.
 *
 * <table>
 * <caption>Addresses</caption>
 * <tr><td>{@code trivet.heartbeats}</td><td>published: {@link Heartbeat}</td></tr>
 * <tr><td>{@code trivet.maps}</td><td>published: cluster maps that were chosen, see {@link MapCodec}</td></tr>
 * <tr><td>{@code trivet.NODE.SESSION.DESK}</td><td>sent: {@code MessageBatch}s for one desk of one session</td></tr>
 * <tr><td>{@code trivet.NODE.SESSION.pulse}</td><td>sent: {@link Heartbeat}s, to one session</td></tr>
 * <tr><td>{@code trivet.NODE.SESSION.relay}</td><td>sent: {@code RelayMessage}s, to one session</td></tr>
 * <tr><td>{@code here.DESK}</td><td>a desk of the same process; never on the event bus</td></tr>
 * </table>
 *
 * Each session of a process has addresses of its own, so nothing that was sent to an earlier one can reach it.
 */
public final class EventBusAddresses {
    public static final String HEARTBEATS = "trivet.heartbeats";
    public static final String MAPS = "trivet.maps";

    /** The desk of a process' gateway, and of the keeper of a controller. */
    public static final String MAIN_ENDPOINT = "desk";

    /** Where heartbeats come that are sent to this process alone. */
    public static final String HEARTBEAT_ENDPOINT = "pulse";

    /** Receives probes, and messages to forward to another node: see {@code RelayTransport}. */
    public static final String RELAY_ENDPOINT = "relay";

    private static final String LOCAL_PREFIX = "here.";
    private static final int MAX_LENGTH = 512;

    private EventBusAddresses() {}

    /** The desk of a lane of a worker. */
    public static String laneEndpoint(int number) {
        return "lane" + number;
    }

    /** Which lane of a worker a partition belongs to: the map's own to the first. */
    public static int laneOf(int partition, int lanes) {
        return partition < 0 ? 0 : partition % Math.max(1, lanes);
    }

    public static String remote(String node, String session, String endpoint) {
        return sessionPrefix(node, session) + endpoint;
    }

    /** A desk of this very process, whatever its session, and without one. */
    public static String local(String endpoint) {
        return LOCAL_PREFIX + endpoint;
    }

    /** What all inboxes of one session begin with. */
    public static String sessionPrefix(String node, String session) {
        return "trivet." + node + "." + session + ".";
    }

    /** The prefix that all addresses of the same session share. */
    public static String sessionPrefixOf(String address) {
        return address.substring(0, address.lastIndexOf('.') + 1);
    }

    /** Reads an address that will be remembered, so its length needs a limit. */
    public static String read(ByteReader in) {
        String address = in.readString();
        ByteReader.require(address.length() <= MAX_LENGTH, "an address that is too long");
        return address;
    }

    public static boolean isLocal(String address) {
        return address.startsWith(LOCAL_PREFIX);
    }

    public static String localEndpointName(String address) {
        return address.substring(LOCAL_PREFIX.length());
    }
}
