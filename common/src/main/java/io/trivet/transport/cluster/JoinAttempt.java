package io.trivet.transport.cluster;

import io.trivet.settings.HostPort;
import java.util.List;

/**
 * How a session begins, beside the settings.
 *
 * @param isRetry whether the attempt before has failed
 * @param knownNodes whom the session before has met. {@code SEED_NODES} may reach none of them: then it was they who found us
 * @param startupWaitMillis milliseconds to wait for seed nodes that have opened their port but do not answer yet
 */
record JoinAttempt(boolean isRetry, List<HostPort> knownNodes, int startupWaitMillis) {
    static final JoinAttempt FIRST = new JoinAttempt(false, List.of(), 0);
}
