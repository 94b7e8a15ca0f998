/**
 * The messages of the replication protocol, and its interfaces to network and storage. Start with {@link
 * ReplicaRequest}.
 *
 * <p>Each key is a Paxos register, and all keys of a partition share one promise. {@code docs/explanation/protocol.md}
 * explains the protocol, and docs/internals/rules.md has the rules that comments name.
 */
package io.trivet.core.consensus.protocol;
