/**
 * Joins the Vert.x cluster, rejoins it after a freeze or a fault, and protects the cluster ports. No other package
 * uses Hazelcast. Start with {@code ClusterConnection} and {@code SessionSupervisor}.
 */
package io.trivet.transport.cluster;
