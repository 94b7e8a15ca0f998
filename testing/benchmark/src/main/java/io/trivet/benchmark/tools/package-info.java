/** External programs, arguments and result files, which the benchmark and its subcommand {@code faults} share. */
package io.trivet.benchmark.tools;
