package io.trivet.backup.format;

import java.io.DataInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/**
 * One key of a backup. The stream of a node and the file use the same encoding.
 *
 * @param version 0 for a deletion, which occurs only in the stream
 * @param expiryMillis the time since 1970, or 0 if the key never expires
 */
public record BackupEntry(String key, long version, long expiryMillis, String type, byte[] value) {
    /** Far above the largest value of a cluster. It keeps a damaged length from exhausting the memory. */
    private static final int MAX_VALUE_BYTES = 32 << 20;

    public static BackupEntry deletion(String key) {
        return new BackupEntry(key, 0, 0, "", new byte[0]);
    }

    public boolean isDeletion() {
        return version == 0;
    }

    public boolean isExpiredAt(Instant time) {
        return expiryMillis != 0 && expiryMillis <= time.toEpochMilli();
    }

    /** Returns null if the key never expires. */
    public Instant expiresAt() {
        return expiryMillis == 0 ? null : Instant.ofEpochMilli(expiryMillis);
    }

    /** Returns null for an empty key, which marks the end of a file's entries. */
    public static BackupEntry read(DataInput in) throws IOException {
        String key = new String(readBytes(in, in.readUnsignedShort()), StandardCharsets.UTF_8);
        if (key.isEmpty()) {
            return null;
        }
        long version = in.readLong();
        if (version == 0) {
            return deletion(key);
        }
        long expiryMillis = in.readLong();
        String type = new String(readBytes(in, in.readUnsignedShort()), StandardCharsets.ISO_8859_1);
        return new BackupEntry(key, version, expiryMillis, type, readBytes(in, in.readInt()));
    }

    static byte[] readBytes(DataInput in, int length) throws IOException {
        if (length < 0 || length > MAX_VALUE_BYTES) {
            throw new DamagedBackupException("it contains an impossible length");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    public byte[] encode() {
        byte[] keyBytes = key.getBytes(StandardCharsets.UTF_8);
        byte[] typeBytes = type.getBytes(StandardCharsets.ISO_8859_1);
        int rest = isDeletion() ? 0 : Long.BYTES + Short.BYTES + typeBytes.length + Integer.BYTES + value.length;
        ByteBuffer out = ByteBuffer.allocate(Short.BYTES + keyBytes.length + Long.BYTES + rest);
        out.putShort((short) keyBytes.length).put(keyBytes).putLong(version);
        if (!isDeletion()) {
            out.putLong(expiryMillis).putShort((short) typeBytes.length).put(typeBytes);
            out.putInt(value.length).put(value);
        }
        return out.array();
    }
}
