package io.trivet.core.topology;

/** The health of a node according to the local failure detector. The HTTP API shows these names. */
public enum NodeHealth {
    UP,
    SUSPECT,
    DOWN
}
