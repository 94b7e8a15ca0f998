package io.trivet.transport.port;

import com.hazelcast.logging.LogEvent;
import com.hazelcast.version.Version;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Explains on both sides why a node with another minor version of Hazelcast is refused. Any thread may call it. */
final class HazelcastVersionCheck {
    private static final Logger LOG = LoggerFactory.getLogger(HazelcastVersionCheck.class);

    /** The refused node gets the reason only as this text in Hazelcast's log. Its exception has none. */
    private static final Pattern REFUSAL = Pattern.compile("is not compatible with cluster version (\\d+\\.\\d+)");

    private volatile Optional<RuntimeException> refusal = Optional.empty();
    private Optional<UUID> lastRefused = Optional.empty();

    void onLogged(LogEvent event, Version own) {
        Matcher reason = REFUSAL.matcher(String.valueOf(event.getLogRecord().getMessage()));
        if (reason.find()) {
            refusal = Optional.of(new HazelcastVersionException(own, Version.of(reason.group(1))));
        }
    }

    /** Returns empty unless the running nodes have refused this node's version. */
    Optional<RuntimeException> refusal() {
        return refusal;
    }

    /** Only the oldest node checks versions. A node that has started alone asks it again every few seconds. */
    synchronized void onRefusedOther(UUID member, String host, Version theirs, Version own) {
        if (!lastRefused.equals(Optional.of(member))) {
            lastRefused = Optional.of(member);
            LOG.warn(
                    "Refused a node at {}: it has Hazelcast {}, but this cluster has Hazelcast {}."
                            + " To change to its release of Trivet, stop all nodes first.",
                    host,
                    theirs,
                    own);
        }
    }
}
