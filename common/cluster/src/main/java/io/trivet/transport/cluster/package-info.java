/** Joins the Vert.x cluster, and remembers the routes to other nodes. Start with {@code ClusterConnection}. */
package io.trivet.transport.cluster;
