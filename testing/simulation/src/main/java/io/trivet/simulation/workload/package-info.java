/** The clients and the checks of a simulated cluster. */
package io.trivet.simulation.workload;
