/**
 * Starts, preloads, observes and stops the measured systems. Start with {@link
 * io.trivet.benchmark.system.SystemUnderTest}.
 */
package io.trivet.benchmark.system;
