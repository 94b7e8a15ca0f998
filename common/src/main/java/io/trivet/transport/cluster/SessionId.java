package io.trivet.transport.cluster;

import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * What a session is called: which start of which process it belongs to, and the how-manieth of it. So it can be told
 * which of two sessions of a process is the newer one, without a clock.
 */
public record SessionId(String process, long sequence) implements Comparable<SessionId> {
    private static final int RANDOM_BYTES = 6;
    private static final String PATTERN = "[0-9a-f]{" + 2 * RANDOM_BYTES + "}-[0-9]{1,18}";

    static SessionId ofNewProcess() {
        byte[] random = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(random);
        return new SessionId(HexFormat.of().formatHex(random), 0);
    }

    /** Any text is a name: one that we would not have given is a process of its own. */
    public static SessionId parse(String text) {
        if (!text.matches(PATTERN)) {
            return new SessionId(text, 0);
        }
        int dash = text.indexOf('-');
        return new SessionId(text.substring(0, dash), Long.parseLong(text.substring(dash + 1)));
    }

    SessionId next() {
        return new SessionId(process, sequence + 1);
    }

    boolean isOfSameProcess(SessionId other) {
        return process.equals(other.process);
    }

    /** Only sessions of one process have an order that means something. */
    @Override
    public int compareTo(SessionId other) {
        int byProcess = process.compareTo(other.process);
        return byProcess != 0 ? byProcess : Long.compare(sequence, other.sequence);
    }

    @Override
    public String toString() {
        return process + "-" + sequence;
    }
}
