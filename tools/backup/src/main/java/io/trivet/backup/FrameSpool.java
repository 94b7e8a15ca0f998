package io.trivet.backup;

import io.trivet.backup.format.BackupEntry;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/**
 * Keeps the entries of a backup stream on disk, and finds the last state of each key in bounded memory.
 *
 * <p>All frames go to one file. Each frame points to the previous frame of its kind and partition, so the memory holds
 * only the position of the newest. The file has no name, so it vanishes even if the process is killed.
 */
final class FrameSpool implements Closeable {
    /** A file mixes the keys of this many partitions, so that each batch of a restore keeps many workers busy. */
    private static final int MIXED_PARTITIONS = 16;

    private static final long UPDATE_BYTES_PER_ROUND = 16 << 20;
    private static final int LINK_BYTES = Long.BYTES + Integer.BYTES;
    private static final long NONE = -1;

    private final FileChannel file;
    private final long updateBytesPerRound;
    private final Map<Integer, Partition> partitions = new TreeMap<>();
    private long size;

    /** Receives the entries of a spool. */
    interface Sink {
        void accept(BackupEntry entry) throws IOException;
    }

    private static final class Partition {
        long newestCopy = NONE;
        long newestUpdate = NONE;
        long updateBytes;
    }

    FrameSpool(Path directory) throws IOException {
        this(directory, UPDATE_BYTES_PER_ROUND);
    }

    FrameSpool(Path directory, long updateBytesPerRound) throws IOException {
        this.updateBytesPerRound = updateBytesPerRound;
        file = FileChannel.open(
                Files.createTempFile(directory, ".trivet-", ".spool"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    void addCopied(int partition, byte[] entries) throws IOException {
        Partition frames = partitions.computeIfAbsent(partition, number -> new Partition());
        frames.newestCopy = append(frames.newestCopy, entries);
    }

    void addUpdated(int partition, byte[] entries) throws IOException {
        Partition frames = partitions.computeIfAbsent(partition, number -> new Partition());
        frames.newestUpdate = append(frames.newestUpdate, entries);
        frames.updateBytes += entries.length;
    }

    void discard(int partition) {
        partitions.remove(partition);
    }

    void clear() throws IOException {
        partitions.clear();
        file.truncate(0);
        size = 0;
    }

    long size() {
        return size;
    }

    int partitionCount() {
        return partitions.size();
    }

    private long append(long previous, byte[] entries) throws IOException {
        long position = size;
        ByteBuffer frame = ByteBuffer.allocate(LINK_BYTES + entries.length);
        frame.putLong(previous).putInt(entries.length).put(entries).flip();
        while (frame.hasRemaining()) {
            size += file.write(frame, size);
        }
        return position;
    }

    /**
     * Passes on each existing key once. An update overrides the copy of its key, whichever came first.
     *
     * @param progress gets the number of finished partitions
     */
    void resolve(Sink sink, IntConsumer progress) throws IOException {
        List<Partition> all = new ArrayList<>(partitions.values());
        for (int first = 0; first < all.size(); first += MIXED_PARTITIONS) {
            progress.accept(first);
            List<Partition> group = all.subList(first, Math.min(first + MIXED_PARTITIONS, all.size()));
            // A round remembers its updated keys, so many updates are divided among several rounds.
            long rounds = 1 + group.stream().mapToLong(each -> each.updateBytes).sum() / updateBytesPerRound;
            for (int round = 0; round < rounds; round++) {
                int remainder = round;
                resolveRound(group, key -> Math.floorMod(key.hashCode(), rounds) == remainder, sink);
            }
        }
    }

    private void resolveRound(List<Partition> group, Predicate<String> inRound, Sink sink) throws IOException {
        Set<String> updated = new HashSet<>();
        mix(group.stream().map(each -> new Cursor(each.newestUpdate)).toList(), entry -> {
            if (inRound.test(entry.key()) && updated.add(entry.key()) && !entry.isDeletion()) {
                sink.accept(entry);
            }
        });
        mix(group.stream().map(each -> new Cursor(each.newestCopy)).toList(), entry -> {
            if (inRound.test(entry.key()) && !updated.contains(entry.key())) {
                sink.accept(entry);
            }
        });
    }

    private static void mix(List<Cursor> cursors, Sink sink) throws IOException {
        Queue<Cursor> turns = new ArrayDeque<>(cursors);
        for (Cursor cursor = turns.poll(); cursor != null; cursor = turns.poll()) {
            BackupEntry entry = cursor.next();
            if (entry != null) {
                sink.accept(entry);
                turns.add(cursor);
            }
        }
    }

    private ByteBuffer read(long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, position + bytes.position()) < 0) {
                throw new EOFException("the temporary file ends too early");
            }
        }
        return bytes.flip();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /** Returns the entries of one chain of frames, from the newest to the oldest. */
    private final class Cursor {
        private final ArrayDeque<BackupEntry> entries = new ArrayDeque<>();
        private long nextFrame;

        Cursor(long newestFrame) {
            nextFrame = newestFrame;
        }

        /** Returns null at the end. */
        BackupEntry next() throws IOException {
            while (entries.isEmpty() && nextFrame != NONE) {
                ByteBuffer link = read(nextFrame, LINK_BYTES);
                long previous = link.getLong();
                byte[] frame = read(nextFrame + LINK_BYTES, link.getInt()).array();
                DataInputStream in = new DataInputStream(new ByteArrayInputStream(frame));
                while (in.available() > 0) {
                    BackupEntry entry = BackupEntry.read(in);
                    if (entry == null) {
                        throw new IOException("the node has sent an empty key");
                    }
                    entries.push(entry);
                }
                nextFrame = previous;
            }
            return entries.poll();
        }
    }
}
