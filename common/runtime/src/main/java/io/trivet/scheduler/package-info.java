/** Runs the timers and tasks of the {@code core} packages on an event loop of Vert.x. */
package io.trivet.scheduler;
