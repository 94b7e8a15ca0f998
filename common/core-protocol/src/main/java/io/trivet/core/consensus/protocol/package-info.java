/**
 * The messages of the replication protocol, and its interfaces to network and storage. Start with {@link
 * ReplicaRequest}.
 *
 * <p>Each key is a Paxos register, and all keys of a partition share one promise. {@code docs/explanation/protocol.md}
 * explains the protocol and the failure scenarios that comments cite by ids such as F1.
 */
package io.trivet.core.consensus.protocol;
