/** A node's health checks, metrics and logging. The classes are independent of each other. */
package io.trivet.telemetry;
