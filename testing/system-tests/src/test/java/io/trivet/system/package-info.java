/**
 * Fault tests on clusters of real processes. Start reading at {@code CrashIT} for scripted faults (deploy/fixture), or at
 * {@code ChaosRun} for random faults (deploy/chaos).
 */
package io.trivet.system;
