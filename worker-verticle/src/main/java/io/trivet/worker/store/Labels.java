package io.trivet.worker.store;

/** What our sessions call themselves in the server, so that a successor finds those it has to end. */
final class Labels {
    private static final String LABEL_PREFIX = "trivet ";

    static final String LOCK_LABEL = LABEL_PREFIX + "anchor";

    private Labels() {}

    static String commitLabel(int lane) {
        return lanePrefix(lane) + "commits";
    }

    static String readLabel(int lane) {
        return lanePrefix(lane) + "reads";
    }

    static String scanLabel(int lane) {
        return lanePrefix(lane) + "scans";
    }

    /** What all sessions of a lane begin with. */
    static String lanePrefix(int lane) {
        return LABEL_PREFIX + "lane " + lane + " ";
    }

    /** What all sessions of a worker begin with. */
    static String worker() {
        return LABEL_PREFIX;
    }
}
