package io.trivet.simulation.world;

/** Why a simulated store is of no use any more. Without a stack trace, as a run makes very many. */
public final class SimStoreException extends RuntimeException {
    public static final SimStoreException FENCED = new SimStoreException("another connection has taken the fence");
    public static final SimStoreException DATABASE_ERROR = new SimStoreException("database error");
    public static final SimStoreException CONNECTION_LOST = new SimStoreException("connection lost");
    public static final SimStoreException REFUSED = new SimStoreException("connection refused");

    private SimStoreException(String message) {
        super(message, null, false, false);
    }
}
