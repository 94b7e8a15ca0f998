/**
 * A worker's side of the protocol. {@link LaneReplicas} is the entry point, and {@link Acceptor} has the Paxos rules.
 */
package io.trivet.core.consensus.replica;
