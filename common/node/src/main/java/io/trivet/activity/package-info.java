/** Records the recent load on each node, and adds it up for {@code trivet top} and the console. */
package io.trivet.activity;
