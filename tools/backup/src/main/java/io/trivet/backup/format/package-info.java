/** The bytes of a backup file, as docs/reference/backup-format.md describes them. */
package io.trivet.backup.format;
