/**
 * Fault tests on clusters of real processes. Start reading at {@code CrashIT} for scripted faults, or at
 * {@code ChaosIT} for random faults. {@code ClusterFixture} combines a cluster, load and checks from the subpackages.
 */
package io.trivet.system;
