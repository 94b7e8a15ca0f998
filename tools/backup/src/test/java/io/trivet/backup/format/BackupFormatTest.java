package io.trivet.backup.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class BackupFormatTest {
    private static final BackupHeader HEADER =
            new BackupHeader("c0ffee", Instant.parse("2027-01-05T03:00:41.123Z"), "shop/", "1.0.0", 0);
    private static final List<BackupEntry> ENTRIES = List.of(
            new BackupEntry("shop/gr\u00fcn", 7, 0, "text/plain", new byte[] {'h', 'i'}),
            new BackupEntry("shop/empty", 1, 1_900_000_000_000L, "application/octet-stream", new byte[0]));

    /** Every later release must read this file, so never change it. */
    @Test
    void readsAndWritesTheSampleOfFormat1() throws IOException {
        byte[] sample;
        try (InputStream in = getClass().getResourceAsStream("format-1.backup")) {
            sample = in.readAllBytes();
        }
        List<BackupEntry> entries = new ArrayList<>();
        assertEquals(
                new BackupContents(HEADER, 2, 2), BackupReader.read(new ByteArrayInputStream(sample), entries::add));
        assertArrayEquals(
                ENTRIES.stream().map(BackupEntry::encode).toArray(),
                entries.stream().map(BackupEntry::encode).toArray());
        assertArrayEquals(decompress(sample), decompress(file()));
    }

    /** Backups of 2.0.0 have these fields, so never change the sample. */
    @Test
    void readsAndWritesTheOptionalFieldsOfTheHeader() throws IOException {
        String json = """
                {"cluster_id":"c0ffee","moment":"2027-01-05T03:00:41.123Z","prefix":"","release":"2.0.0",\
                "plan_version":3,"users":{"a":1},"teams":{"b":2}}""";
        ByteArrayOutputStream sample = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(sample);
        out.writeBytes("TRIVETBK\0\1");
        out.writeInt(json.length());
        out.writeBytes(json);
        BackupHeader header = new BackupHeader("c0ffee", HEADER.moment(), "", "2.0.0", 3)
                .with(Optional.of(JsonObject.of("a", 1)), Optional.of(JsonObject.of("b", 2)));

        assertEquals(header, BackupHeader.read(new DataInputStream(new ByteArrayInputStream(sample.toByteArray()))));
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        header.write(new DataOutputStream(written));
        assertArrayEquals(sample.toByteArray(), written.toByteArray());
    }

    /** {@code BackupEndpointsTest} checks that a node sends these bytes. */
    @Test
    void keepsAllVersionsOfASharedKeyUntilEachExpires() throws IOException {
        byte[] bytes = HexFormat.of()
                .parseHex("00016b" + "0000000000000003" + "00000000000000ff" + "800174" + "0000000176" + "0002"
                        + "000465752e31" + "0000000000000004" + "0000000000000009"
                        + "000475732e31" + "0000000000000002" + "0000000000000008" + "0000000000000000" + "000175"
                        + "0000000177");
        BackupEntry entry = BackupEntry.read(new DataInputStream(new ByteArrayInputStream(bytes)));
        assertEquals(
                List.of("eu.1", "us.1"),
                entry.versions().stream().map(SavedVersion::site).toList());
        assertArrayEquals(
                bytes,
                entry.unexpiredAt(Instant.ofEpochMilli(254)).orElseThrow().encode());

        BackupEntry later = entry.unexpiredAt(Instant.ofEpochMilli(255)).orElseThrow();
        assertArrayEquals(new byte[] {'w'}, later.value());
        assertEquals(List.of("u", 0L, false), List.of(later.type(), later.expiryMillis(), later.hasFurtherVersions()));
    }

    @Test
    void refusesEveryTruncation() throws IOException {
        byte[] file = file();
        for (int length = 0; length < file.length; length++) {
            refusal(Arrays.copyOf(file, length));
        }
    }

    @Test
    void refusesEveryFlippedByte() throws IOException {
        byte[] file = file();
        for (int position = 0; position < file.length; position++) {
            // In these bytes, gzip only notes a time, the compression level and the operating system.
            if (position < 4 || position > 9) {
                refusal(flip(file, position));
            }
        }
    }

    @Test
    void doesNotRelyOnTheChecksumOfGzip() throws IOException {
        byte[] content = decompress(file());
        for (int position = 0; position < content.length; position++) {
            refusal(compress(flip(content, position)));
        }
        refusal(compress(Arrays.copyOf(content, content.length + 1)));
    }

    @Test
    void refusesHugeLengthsBeforeItReadsTheirBytes() throws IOException {
        byte[] header = decompress(file());
        ByteBuffer.wrap(header).putInt(10, 30 << 20);
        SavedVersion large = new SavedVersion("eu.1", 1, 1, 0, "a/b", new byte[2 << 20]);
        byte[] versions = new BackupEntry("k", 1, 0, "a/b", new byte[0], Collections.nCopies(18, large)).encode();
        byte[] value = new BackupEntry("k", 1, 0, "a/b", new byte[5 << 20]).encode();

        assertEquals("the backup is damaged: it contains an impossible length", refusal(compress(header)));
        for (byte[] entry : List.of(versions, value)) {
            assertThrows(
                    DamagedBackupException.class,
                    () -> BackupEntry.read(new DataInputStream(new ByteArrayInputStream(entry))));
        }
    }

    @Test
    void explainsAFileOfAnotherKind() throws IOException {
        byte[] newer = decompress(file());
        newer[9] = 2;
        assertEquals("the backup has format 2, which needs a newer release of trivet", refusal(compress(newer)));
        assertEquals("the file is not a Trivet backup, or its start is damaged", refusal(new byte[100]));
        assertEquals(refusal(new byte[100]), refusal(compress(new byte[100])));
    }

    private static String refusal(byte[] file) {
        return assertThrows(IOException.class, () -> BackupReader.read(new ByteArrayInputStream(file), entry -> {}))
                .getMessage();
    }

    private static byte[] file() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BackupWriter writer = new BackupWriter(out, HEADER);
        for (BackupEntry entry : ENTRIES) {
            writer.write(entry);
        }
        writer.finish();
        return out.toByteArray();
    }

    private static byte[] flip(byte[] bytes, int position) {
        byte[] changed = bytes.clone();
        changed[position] = (byte) ~changed[position];
        return changed;
    }

    private static byte[] decompress(byte[] file) throws IOException {
        return new GZIPInputStream(new ByteArrayInputStream(file)).readAllBytes();
    }

    private static byte[] compress(byte[] content) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
            gzip.write(content);
        }
        return out.toByteArray();
    }
}
