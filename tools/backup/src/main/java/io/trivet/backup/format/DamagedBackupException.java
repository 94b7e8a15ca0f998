package io.trivet.backup.format;

import java.io.IOException;

/** The bytes could be read, but they are not a complete backup. */
public final class DamagedBackupException extends IOException {
    DamagedBackupException() {
        super("the file is not a Trivet backup, or its start is damaged");
    }

    DamagedBackupException(String reason) {
        super("the backup is damaged: " + reason);
    }
}
