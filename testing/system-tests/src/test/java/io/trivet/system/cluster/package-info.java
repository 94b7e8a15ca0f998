/** Starts a real cluster as processes or containers, breaks its parts, and reads its state. */
package io.trivet.system.cluster;
