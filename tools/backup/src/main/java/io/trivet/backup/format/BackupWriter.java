package io.trivet.backup.format;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Writes a backup file. The caller closes the target. */
public final class BackupWriter {
    static final int BUFFER_BYTES = 64 << 10;

    private final BackupHeader header;
    private final MessageDigest digest = sha256();
    private final GZIPOutputStream gzip;
    private final DataOutputStream out;
    private long keys;
    private long valueBytes;

    public BackupWriter(OutputStream target, BackupHeader header) throws IOException {
        this.header = header;
        gzip = new FastGzip(target);
        out = new DataOutputStream(new BufferedOutputStream(new DigestOutputStream(gzip, digest), BUFFER_BYTES));
        header.write(out);
    }

    public void write(BackupEntry entry) throws IOException {
        out.write(entry.encode());
        keys++;
        valueBytes += entry.value().length;
    }

    public BackupContents finish() throws IOException {
        out.writeShort(0);
        out.writeLong(keys);
        out.writeLong(valueBytes);
        out.flush();
        gzip.write(digest.digest());
        gzip.finish();
        return new BackupContents(header, keys, valueBytes);
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("Every Java has SHA-256.", impossible);
        }
    }

    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream target) throws IOException {
            super(target, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
