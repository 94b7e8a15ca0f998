/**
 * Joins the Vert.x cluster, remembers the routes to other nodes, and protects the cluster ports. No other package
 * uses Hazelcast. Start with {@code ClusterConnection} and {@code ClusterBus}.
 */
package io.trivet.transport.cluster;
