/**
 * Records the recent load for {@code trivet top} and the console. Each node has an {@code ActivityRecorder}, and
 * {@code ClusterActivity} adds up the records of all nodes.
 */
package io.trivet.activity;
