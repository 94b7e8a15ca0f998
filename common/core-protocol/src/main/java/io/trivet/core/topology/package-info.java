/**
 * The cluster map: which workers exist and which of them hold each partition. Start with {@link ClusterMap} and
 * {@link PartitionConfig}.
 */
package io.trivet.core.topology;
