/** The command {@code deploy/bench}. Start with {@link io.trivet.benchmark.Benchmark}. */
package io.trivet.benchmark;
