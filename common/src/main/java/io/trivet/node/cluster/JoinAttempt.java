package io.trivet.node.cluster;

import io.trivet.settings.HostPort;
import java.util.List;

/**
 * How a session begins, beside the settings.
 *
 * @param again whether the attempt before has failed
 * @param met whom the session before has met. {@code SEED_NODES} may reach none of them: then it was they who found us
 * @param startupWait milliseconds to wait for seed nodes that have opened their port but do not answer yet
 */
record JoinAttempt(boolean again, List<HostPort> met, int startupWait) {
    static final JoinAttempt FIRST = new JoinAttempt(false, List.of(), 0);
}
