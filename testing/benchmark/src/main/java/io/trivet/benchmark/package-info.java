/** The command {@code testing/bench}. Start with {@link io.trivet.benchmark.BenchCommand}. */
package io.trivet.benchmark;
