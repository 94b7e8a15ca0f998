/** The places that hold backups: local directories and S3. All calls block. */
package io.trivet.backup.storage;
