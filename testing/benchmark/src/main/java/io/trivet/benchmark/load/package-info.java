/**
 * Load generators and their raw results. Start with {@link io.trivet.benchmark.load.WrkLoad}, which drives most
 * measurements.
 */
package io.trivet.benchmark.load;
