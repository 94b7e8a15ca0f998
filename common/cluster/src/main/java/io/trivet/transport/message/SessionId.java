package io.trivet.transport.message;

import java.util.HexFormat;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * Identifies a session by a random id of its process and a sequence number. Only release 1.1 has several sessions in
 * one process.
 */
public record SessionId(String process, long sequence) implements Comparable<SessionId> {
    private static final int RANDOM_BYTES = 6;
    private static final Pattern FORMAT = Pattern.compile("[0-9a-f]{" + 2 * RANDOM_BYTES + "}-[0-9]{1,18}");

    public static SessionId ofNewProcess(RandomGenerator generator) {
        byte[] random = new byte[RANDOM_BYTES];
        generator.nextBytes(random);
        return new SessionId(HexFormat.of().formatHex(random), 0);
    }

    /** Never fails. Text in an unknown format is treated as the id of a separate process. */
    public static SessionId parse(String text) {
        if (!FORMAT.matcher(text).matches()) {
            return new SessionId(text, 0);
        }
        int dash = text.indexOf('-');
        return new SessionId(text.substring(0, dash), Long.parseLong(text.substring(dash + 1)));
    }

    /** The order is meaningful only between sessions of the same process. */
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
