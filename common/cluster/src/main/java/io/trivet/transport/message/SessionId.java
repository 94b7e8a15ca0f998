package io.trivet.transport.message;

import java.util.HexFormat;
import java.util.random.RandomGenerator;

/** Makes the id of a session, which is one run of a node. */
public final class SessionId {
    private static final int RANDOM_BYTES = 6;

    private SessionId() {}

    public static String ofNewProcess(RandomGenerator generator) {
        byte[] random = new byte[RANDOM_BYTES];
        generator.nextBytes(random);
        return HexFormat.of().formatHex(random);
    }
}
