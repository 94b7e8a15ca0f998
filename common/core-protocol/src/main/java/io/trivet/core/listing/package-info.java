/**
 * Lists the keys of all partitions. A gateway runs a {@link io.trivet.core.listing.ClusterKeyListing}, and the lanes
 * answer it with {@link io.trivet.core.listing.LaneKeyListing}.
 */
package io.trivet.core.listing;
