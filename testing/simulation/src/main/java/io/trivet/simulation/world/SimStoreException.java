package io.trivet.simulation.world;

/** A failure of a simulated store. It has no stack trace, because runs produce very many failures. */
public final class SimStoreException extends RuntimeException {
    public static final SimStoreException FENCED = new SimStoreException("fenced by a newer connection");
    public static final SimStoreException DATABASE_ERROR = new SimStoreException("database error");
    public static final SimStoreException CONNECTION_LOST = new SimStoreException("connection lost");
    public static final SimStoreException REFUSED = new SimStoreException("connection refused");

    private SimStoreException(String message) {
        super(message, null, false, false);
    }
}
