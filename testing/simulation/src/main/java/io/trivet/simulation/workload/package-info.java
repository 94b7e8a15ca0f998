/** The clients and the checks that all simulated clusters share. */
package io.trivet.simulation.workload;
