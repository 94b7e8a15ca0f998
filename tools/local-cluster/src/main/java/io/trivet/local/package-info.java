/**
 * The {@code deploy/local} command, which runs a whole cluster on one machine. Each command finds the cluster's
 * processes through files in its data directory. Start with {@link io.trivet.local.LocalCli}.
 */
package io.trivet.local;
