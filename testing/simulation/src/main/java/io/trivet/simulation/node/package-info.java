/** Runs the real workers and controllers, with faults, watches, backups, histories and upgrades. */
package io.trivet.simulation.node;
