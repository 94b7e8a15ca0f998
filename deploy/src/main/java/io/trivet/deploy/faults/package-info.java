/**
 * A small local HTTP server that runs {@code deploy/local} commands for the console's fault buttons. Start with {@link
 * io.trivet.deploy.faults.FaultServer}.
 */
package io.trivet.deploy.faults;
