package io.trivet.backup;

import io.trivet.backup.format.BackupContents;

/** A complete backup, with its path or URL and the size of its file. */
public record StoredBackup(String path, long fileBytes, BackupContents contents) {}
