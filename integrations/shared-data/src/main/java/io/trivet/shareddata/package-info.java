/** Stores the shared maps, locks and counters of Vert.x in Trivet. Start with {@code TrivetClusterManager}. */
package io.trivet.shareddata;
