package io.trivet.backup.format;

/** The header and the totals of a complete backup. */
public record BackupContents(BackupHeader header, long keys, long valueBytes) {}
