/** The results as text and JSON. Start with {@link io.trivet.benchmark.report.BenchmarkResults}. */
package io.trivet.benchmark.report;
