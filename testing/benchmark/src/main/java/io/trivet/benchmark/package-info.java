/** The command {@code testing/bench}. Start with {@link io.trivet.benchmark.Benchmark}. */
package io.trivet.benchmark;
