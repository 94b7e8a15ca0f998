/** The {@code vertx} command, with Trivet on its class path. */
package io.trivet.distribution;
