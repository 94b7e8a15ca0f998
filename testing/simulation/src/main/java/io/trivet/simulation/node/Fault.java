package io.trivet.simulation.node;

import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.SeededRandom;
import java.util.EnumSet;
import java.util.List;

/** A fault at one node, or an operator's command. Each fault ends by itself. */
enum Fault {
    PAUSE,
    STUTTER,
    KILL,
    LEAVE,
    STOP,
    STALL_DATABASE,
    RESTART_DATABASE,
    BREAK_CONNECTIONS,
    FAIL_COMMIT,
    CUT,
    ISOLATE,
    /** Only the gateways still reach the worker. */
    CUT_FROM_WORKERS,
    LOSE_DISK,
    FILL_DISK,
    POWER_LOSS,
    ADD_WORKER,
    DRAIN,
    UNDRAIN,
    REBALANCE,
    SECOND_PROCESS,
    ELECTION,
    HANDOVER;

    /** With one of these at a time, no request to another node may fail. */
    static final List<Fault> HARMLESS_ALONE =
            List.copyOf(EnumSet.complementOf(EnumSet.of(CUT_FROM_WORKERS, POWER_LOSS, ADD_WORKER, SECOND_PROCESS)));

    private static final List<Fault> OF_WORKERS =
            List.of(PAUSE, PAUSE, PAUSE, KILL, KILL, CUT, ISOLATE, HANDOVER, ELECTION);
    private static final List<Fault> OF_DATABASES =
            List.of(BREAK_CONNECTIONS, BREAK_CONNECTIONS, FAIL_COMMIT, STALL_DATABASE, RESTART_DATABASE);
    /** Most of these leave the lanes running, so that a leak stays visible. */
    static final List<Fault> DURING_LAST_BURSTS = List.of(
            PAUSE,
            PAUSE,
            CUT,
            ISOLATE,
            HANDOVER,
            HANDOVER,
            ELECTION,
            ELECTION,
            KILL,
            FAIL_COMMIT,
            STALL_DATABASE,
            FILL_DISK);

    private static final List<Fault> OF_IDENTITIES = List.of(SECOND_PROCESS, SECOND_PROCESS, LOSE_DISK);

    static Fault draw(RunProfile.Kind kind, SeededRandom random) {
        return random.pick(
                switch (kind) {
                    case HEALING -> List.of(values());
                    case GENERAL ->
                        random.pick(List.of(OF_WORKERS, OF_WORKERS, OF_WORKERS, OF_DATABASES, OF_IDENTITIES));
                    case DATABASE_FAULTS -> random.oneIn(6) ? OF_WORKERS : OF_DATABASES;
                    case STALE_WORKERS -> random.oneIn(3) ? OF_WORKERS : OF_IDENTITIES;
                    case LISTS ->
                        random.oneIn(3) ? OF_WORKERS : List.of(CUT_FROM_WORKERS, CUT_FROM_WORKERS, SECOND_PROCESS);
                    case REJOIN -> random.oneIn(4) ? OF_WORKERS : List.of(ELECTION);
                    default -> OF_WORKERS;
                });
    }
}
