package io.trivet.telemetry;

/** Makes the failure of a connection readable in logs and status reports. */
public final class NetworkErrors {
    private NetworkErrors() {}

    /** Netty's native transport starts its messages with the system call, such as "finishConnect(..) failed: ". */
    public static String describe(Throwable failure) {
        return String.valueOf(failure.getMessage()).replaceFirst("^\\w+\\(\\.\\.\\) failed[^:]*: ", "");
    }
}
