package io.trivet.core.routing;

/** Signals that the cluster cannot serve a request right now. Clients see the message, so write a full sentence. */
public final class UnavailableException extends RuntimeException {
    public UnavailableException(String message) {
        super(message, null, false, false);
    }

    public static UnavailableException noClusterMap() {
        return new UnavailableException(
                "There is no cluster map yet. Start all map voters and a controller, and retry.");
    }
}
