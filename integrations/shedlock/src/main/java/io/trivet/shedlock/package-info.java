/**
 * Stores the locks of ShedLock in Trivet. The jar contains renamed copies of the client, Vert.x, Netty and Jackson. So
 * no public signature may use their types.
 */
package io.trivet.shedlock;
