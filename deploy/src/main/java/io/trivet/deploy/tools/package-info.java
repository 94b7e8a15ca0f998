/**
 * Helpers shared by {@code deploy/local}, the availability demo and the benchmark. Start with {@link
 * io.trivet.deploy.tools.CliSupport}, which runs a command and reports its errors.
 */
package io.trivet.deploy.tools;
