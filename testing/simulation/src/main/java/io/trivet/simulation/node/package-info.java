/** Runs the real workers and controllers, with the real time limits. */
package io.trivet.simulation.node;
