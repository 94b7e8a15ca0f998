/**
 * A small local HTTP server that runs {@code deploy/local} commands for the console's fault buttons. Start with {@link
 * io.trivet.local.faults.FaultServer}.
 */
package io.trivet.local.faults;
