/**
 * Copies one moment of a living cluster, and prepares a cluster for a restore. A gateway runs a {@link
 * io.trivet.core.backup.BackupDriver}, and the lanes answer it with {@link io.trivet.core.backup.BackupRequestHandler}.
 * See docs/internals/backups.md.
 */
package io.trivet.core.backup;
