package io.trivet.transport.cluster;

/** A port of this node is already in use or cannot be opened. */
public final class PortUnavailableException extends RuntimeException {
    public PortUnavailableException(String setting, String host, int port, Throwable cause) {
        super(
                "Cannot listen on %s, %s %d: %s. Free the port or change the setting."
                        .formatted(host, setting, port, cause.getMessage()),
                null,
                false,
                false);
    }
}
