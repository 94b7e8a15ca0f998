/** Hand-written message schedules on a small cluster. Start with {@code Scenario}. */
package io.trivet.simulation.scenario;
