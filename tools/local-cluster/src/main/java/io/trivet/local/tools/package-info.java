/**
 * Helpers shared by {@code deploy/local}, the availability demo and the benchmark. Start with {@link
 * io.trivet.local.tools.CliSupport}, which runs a command and reports its errors.
 */
package io.trivet.local.tools;
