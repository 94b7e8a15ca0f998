/** The measurements and their order. Start with {@link io.trivet.benchmark.plan.BenchmarkPlan}. */
package io.trivet.benchmark.plan;
