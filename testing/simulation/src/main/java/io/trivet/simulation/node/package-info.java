/** Runs the real workers and controllers, with faults, watches, backups and histories. */
package io.trivet.simulation.node;
