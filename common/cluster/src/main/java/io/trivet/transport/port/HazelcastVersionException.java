package io.trivet.transport.port;

import com.hazelcast.version.Version;
import io.trivet.core.upgrade.Release;

/** The running nodes have refused this node, because open-source Hazelcast cannot mix minor versions. */
public final class HazelcastVersionException extends RuntimeException {
    private static final long serialVersionUID = 1;

    HazelcastVersionException(Version own, Version cluster) {
        super("this node (Trivet " + Release.OWN.name() + ") has Hazelcast " + own
                + ", but the running nodes have Hazelcast "
                + cluster + ". These versions cannot run together. No keys were changed."
                + " Start this node with the cluster's release again,"
                + " or stop ALL nodes and then start them with the new release.");
    }
}
