/** The commands, writers and S3 server of the test for backups. */
package io.trivet.system.backup;
