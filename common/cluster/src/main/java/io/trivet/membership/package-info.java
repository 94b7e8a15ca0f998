/**
 * Tracks the nodes of the cluster by their heartbeats, detects failures, and holds the newest cluster map. Start with
 * {@link io.trivet.membership.ClusterMembership}.
 */
package io.trivet.membership;
