/**
 * Decides how the cluster map changes. Everything here is a pure function of the map and the workers' health.
 *
 * <p>Start with {@link Planner}, which moves the map step by step towards the target that {@link Placement} computes.
 * {@link AdminCommandPlanner} applies an operator's commands.
 */
package io.trivet.core.planning;
