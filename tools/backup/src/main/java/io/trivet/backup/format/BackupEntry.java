package io.trivet.backup.format;

import io.vertx.core.buffer.Buffer;
import java.io.DataInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One key of a backup. The stream of a node and the file use the same encoding.
 *
 * @param version 0 for a deletion, which occurs only in the stream
 * @param expiryMillis the time since 1970, or 0 if the key never expires
 * @param versions empty unless linked sites share the key. The first is the shown version, which has the entry's value.
 */
public record BackupEntry(
        String key, long version, long expiryMillis, String type, byte[] value, List<SavedVersion> versions) {
    /** Far above the largest value of a cluster. It keeps a damaged length from exhausting the memory. */
    private static final int MAX_VALUE_BYTES = 4 << 20;

    private static final int MAX_VERSIONS_BYTES = 32 << 20;

    /** This bit in the length of the type says that versions follow the value. */
    private static final int HAS_VERSIONS = 0x8000;

    public BackupEntry(String key, long version, long expiryMillis, String type, byte[] value) {
        this(key, version, expiryMillis, type, value, List.of());
    }

    public static BackupEntry deletion(String key) {
        return new BackupEntry(key, 0, 0, "", new byte[0]);
    }

    public boolean isDeletion() {
        return version == 0;
    }

    public boolean hasFurtherVersions() {
        return versions.size() > 1;
    }

    /** Returns the entry without its expired versions. As in a cluster, the next version replaces an expired one. */
    public Optional<BackupEntry> unexpiredAt(Instant time) {
        if (versions.isEmpty()) {
            return isExpired(expiryMillis, time) ? Optional.empty() : Optional.of(this);
        }
        List<SavedVersion> left = versions.stream()
                .filter(each -> !isExpired(each.expiryMillis(), time))
                .toList();
        return left.stream()
                .findFirst()
                .map(shown -> new BackupEntry(key, version, shown.expiryMillis(), shown.type(), shown.value(), left));
    }

    private static boolean isExpired(long expiryMillis, Instant time) {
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
        int typeField = in.readUnsignedShort();
        String type = readAscii(in, typeField & ~HAS_VERSIONS);
        byte[] value = readBytes(in, in.readInt());
        List<SavedVersion> versions = new ArrayList<>();
        int bytes = 0;
        for (int left = (typeField & HAS_VERSIONS) == 0 ? 0 : in.readUnsignedShort(); left > 0; left--) {
            boolean shown = versions.isEmpty();
            SavedVersion next = new SavedVersion(
                    readAscii(in, in.readUnsignedShort()),
                    in.readLong(),
                    in.readLong(),
                    shown ? expiryMillis : in.readLong(),
                    shown ? type : readAscii(in, in.readUnsignedShort()),
                    shown ? value : readBytes(in, in.readInt()));
            bytes += next.site().length() + next.type().length() + next.value().length;
            if (bytes > MAX_VERSIONS_BYTES) {
                throw new DamagedBackupException("it contains an impossibly large key");
            }
            versions.add(next);
        }
        return new BackupEntry(key, version, expiryMillis, type, value, versions);
    }

    private static String readAscii(DataInput in, int length) throws IOException {
        return new String(readBytes(in, length), StandardCharsets.ISO_8859_1);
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
        Buffer out = Buffer.buffer(keyBytes.length + value.length + 256)
                .appendUnsignedShort(keyBytes.length)
                .appendBytes(keyBytes)
                .appendLong(version);
        if (!isDeletion()) {
            appendValue(out, expiryMillis, type, value, versions.isEmpty() ? 0 : HAS_VERSIONS);
        }
        if (!versions.isEmpty()) {
            appendVersions(out);
        }
        return out.getBytes();
    }

    private void appendVersions(Buffer out) {
        out.appendUnsignedShort(versions.size());
        for (int i = 0; i < versions.size(); i++) {
            SavedVersion each = versions.get(i);
            appendAscii(out, each.site(), 0).appendLong(each.count()).appendLong(each.modifiedMillis());
            if (i > 0) {
                appendValue(out, each.expiryMillis(), each.type(), each.value(), 0);
            }
        }
    }

    private static void appendValue(Buffer out, long expiryMillis, String type, byte[] value, int flags) {
        appendAscii(out.appendLong(expiryMillis), type, flags)
                .appendInt(value.length)
                .appendBytes(value);
    }

    private static Buffer appendAscii(Buffer out, String text, int flags) {
        return out.appendUnsignedShort(text.length() | flags).appendBytes(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
