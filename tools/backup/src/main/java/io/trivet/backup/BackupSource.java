package io.trivet.backup;

import io.trivet.backup.format.BackupContents;
import io.trivet.backup.format.BackupEntry;
import io.trivet.backup.format.BackupReader;
import io.trivet.backup.format.DamagedBackupException;
import io.trivet.backup.storage.BackupFolder;
import io.trivet.backup.storage.BackupLocation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * A backup file that is read several times. The first pass notes a checksum for each block. Later passes compare it
 * before they use the block, so they see only the bytes that the first pass has verified.
 */
public final class BackupSource {
    private static final int BLOCK_BYTES = 8 << 20;
    private static final long MEGABYTE = 1_000_000;

    private final BackupLocation location;
    private final String prefix;
    private final BackupLocation file;
    private final List<Long> checksums = new ArrayList<>();

    private BackupSource(BackupLocation location, String prefix, BackupLocation file) {
        this.location = location;
        this.prefix = prefix;
        this.file = file;
    }

    /** For a folder, chooses its newest backup that has all keys, or that was made with this prefix. */
    public static BackupSource of(BackupLocation location, String prefix) {
        try {
            return new BackupSource(location, prefix, location.newestFile(prefix));
        } catch (IOException failure) {
            throw BackupException.ofStorage("Cannot read " + location, failure);
        }
    }

    /** Reads the whole file. If it is a folder's newest backup and damaged, the error names the newest intact one. */
    public StoredBackup verify(Consumer<BackupEntry> entries, ProgressListener progress) {
        try {
            return read(entries, progress);
        } catch (BackupException failure) {
            boolean search = failure.kind() == BackupException.Kind.DAMAGED && location.isFolder();
            throw search ? failure.followedBy(findIntact(progress)) : failure;
        }
    }

    private String findIntact(ProgressListener progress) {
        try {
            for (BackupLocation older : location.files(prefix).stream().skip(1).toList()) {
                try {
                    BackupReader.read(new BackupSource(location, prefix, older).new Pass(progress), entry -> {});
                    return older + " is the newest intact backup.";
                } catch (DamagedBackupException damaged) {
                    progress.note("Cannot read " + older + ": " + damaged.getMessage() + ".");
                }
            }
            return "The folder has no intact backup.";
        } catch (IOException failure) {
            return BackupException.ofStorage("Cannot check the older backups", failure)
                    .getMessage();
        }
    }

    /** Reads the whole file. In the first pass, trust the entries only once this method returns. */
    public StoredBackup read(Consumer<BackupEntry> entries) {
        return read(entries, null);
    }

    /** @param progress may be null */
    private StoredBackup read(Consumer<BackupEntry> entries, ProgressListener progress) {
        Pass pass = new Pass(progress);
        try {
            BackupContents contents = BackupReader.read(pass, entries);
            return new StoredBackup(file.toString(), pass.fileBytes, contents);
        } catch (IOException failure) {
            throw BackupException.ofStorage("Cannot read " + file, failure);
        }
    }

    private final class Pass extends ChunkedInput {
        private final ProgressListener progress;
        private int index;
        private long offset;
        private long fileBytes;

        Pass(ProgressListener progress) {
            this.progress = progress;
        }

        @Override
        byte[] nextChunk() throws IOException {
            if (index > 0 && offset >= fileBytes) {
                return new byte[0];
            }
            BackupFolder.Block block = file.folder().read(file.name(), offset, BLOCK_BYTES);
            CRC32C checksum = new CRC32C();
            checksum.update(block.bytes());
            if (index == checksums.size()) {
                checksums.add(checksum.getValue());
            } else if (checksums.get(index) != checksum.getValue()) {
                throw new IOException("the file has changed since it was verified");
            }
            fileBytes = block.fileBytes();
            if (progress != null) {
                progress.update("Verifying", offset / MEGABYTE, fileBytes / MEGABYTE + 1, "MB");
            }
            index++;
            offset += block.bytes().length;
            return block.bytes();
        }
    }
}
