/** Implements {@code testing/bench scale}: how the speed changes with more keys and with more machines. */
package io.trivet.benchmark.scale;
