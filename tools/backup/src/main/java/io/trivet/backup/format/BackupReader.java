package io.trivet.backup.format;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Reads and checks a backup file. */
public final class BackupReader {
    private BackupReader() {}

    /** Passes on each entry at once. The checksum comes last, so trust the entries only once this method returns. */
    public static BackupContents read(InputStream source, Consumer<BackupEntry> entries) throws IOException {
        try (InputStream content = new BufferedInputStream(decompress(source), BackupWriter.BUFFER_BYTES)) {
            return readContent(content, entries);
        } catch (EOFException cutOff) {
            throw new DamagedBackupException("it ends too early");
        } catch (ZipException corrupt) {
            throw new DamagedBackupException("its compressed data is corrupt");
        }
    }

    /** Needs only the start of a file, and so cannot check the checksum. */
    public static BackupHeader readHeader(InputStream source) throws IOException {
        try (DataInputStream in = new DataInputStream(decompress(source))) {
            return BackupHeader.read(in);
        } catch (EOFException | ZipException damaged) {
            throw BackupHeader.notABackup();
        }
    }

    private static InputStream decompress(InputStream source) throws IOException {
        try {
            return new GZIPInputStream(source, BackupWriter.BUFFER_BYTES);
        } catch (ZipException notGzip) {
            throw BackupHeader.notABackup();
        }
    }

    private static BackupContents readContent(InputStream content, Consumer<BackupEntry> entries) throws IOException {
        MessageDigest digest = BackupWriter.sha256();
        DataInputStream in = new DataInputStream(new DigestInputStream(content, digest));
        BackupHeader header = BackupHeader.read(in);
        long keys = 0;
        long valueBytes = 0;
        for (BackupEntry entry = BackupEntry.read(in); entry != null; entry = BackupEntry.read(in)) {
            if (entry.version() <= 0) {
                throw new DamagedBackupException("it contains an impossible version");
            }
            if (!entry.key().startsWith(header.prefix())) {
                throw new DamagedBackupException("it contains a key outside of its prefix");
            }
            keys++;
            valueBytes += entry.value().length;
            entries.accept(entry);
        }
        if (in.readLong() != keys || in.readLong() != valueBytes) {
            throw new DamagedBackupException("its totals do not match its keys");
        }
        byte[] computed = digest.digest();
        if (!MessageDigest.isEqual(computed, BackupEntry.readBytes(in, computed.length)) || in.read() >= 0) {
            throw new DamagedBackupException("its checksum does not match");
        }
        return new BackupContents(header, keys, valueBytes);
    }
}
