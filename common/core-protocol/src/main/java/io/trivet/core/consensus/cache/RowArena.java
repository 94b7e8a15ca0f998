package io.trivet.core.consensus.cache;

import io.trivet.api.impl.KeyHash;
import io.trivet.core.data.Bytes;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A hash table for the packed rows of all leaders in a lane. It lives in a few large buffers, so its size does not
 * lengthen the pauses of the garbage collector.
 *
 * <p>New entries are appended to one segment. When that is full, the table compacts its emptiest segment or allocates
 * another. It drops the oldest segment only if all are nearly full.
 */
public final class RowArena {

    private static final int SEGMENT_BYTES = 256 << 10;
    private static final int MIN_SEGMENTS = 4;

    /** Making room visits all segments. */
    private static final int MAX_SEGMENTS = 4_096;

    private static final int BYTES_PER_BUCKET = 256;
    private static final int MAX_BUCKETS = 1 << 26;

    /** Otherwise a client could slow the lane down with keys that share a bucket. */
    private static final int MAX_BUCKET_ENTRIES = 32;

    /** An address holds the number of a segment, from 1, and an offset. */
    private static final long NO_ADDRESS = 0;

    private static final long NO_OWNER = 0;

    // An entry starts with the address of the next entry in its bucket. The key and the row follow this header.
    private static final int OWNER_AT = 8;
    private static final int BUCKET_AT = 16;
    private static final int KEY_LENGTH_AT = 20;
    private static final int LENGTH_AT = 24;
    private static final int HEADER_BYTES = 28;

    private final IntFunction<ByteBuffer> allocator;
    private final Limit liveBytes;
    private final LongBuffer buckets;
    private final int segmentBytes;

    private final List<Segment> segments = new ArrayList<>();
    private final Deque<Segment> oldestFirst = new ArrayDeque<>();

    /** The bytes that each owner has in each segment. */
    private final Map<Long, int[]> owners = new HashMap<>();

    private long lastOwner = NO_OWNER;
    private int maxSegments;

    private static final class Segment {
        final int index;
        final ByteBuffer memory;
        int liveBytes;

        Segment(int index, ByteBuffer memory) {
            this.index = index;
            this.memory = memory;
        }

        long address(int offset) {
            return (index + 1L) << Integer.SIZE | offset;
        }
    }

    public RowArena(LimitRegistry limits, long maxBytes, IntFunction<ByteBuffer> allocator) {
        int bucketCount = (int) Math.min(MAX_BUCKETS, 1 + maxBytes / BYTES_PER_BUCKET);
        long entryBytes = Math.max(MIN_SEGMENTS, maxBytes - bucketCount * Long.BYTES);
        this.allocator = allocator;
        this.liveBytes = limits.open(LimitName.PACKED_ROWS, maxBytes);
        this.buckets = allocator.apply(bucketCount * Long.BYTES).asLongBuffer();
        this.segmentBytes =
                (int) Math.max(entryBytes / MAX_SEGMENTS, Math.min(SEGMENT_BYTES, entryBytes / MIN_SEGMENTS));
        this.maxSegments = (int) (entryBytes / segmentBytes);
        oldestFirst.add(addSegment());
    }

    /** An owner finds only its own entries. */
    long newOwner() {
        return ++lastOwner;
    }

    /** Frees the owner's entries. Never use this owner again. */
    void release(long owner) {
        int[] bytes = owners.remove(owner);
        if (bytes != null) {
            segments.forEach(segment -> segment.liveBytes -= bytes[segment.index]);
            liveBytes.release(IntStream.of(bytes).asLongStream().sum());
        }
    }

    void put(long owner, Bytes key, byte[] row) {
        int bucket = bucket(owner, key);
        removeAt(find(bucket, owner, key), key);
        int length = HEADER_BYTES + key.length() + row.length;
        if (length > segmentBytes || isFull(bucket)) {
            return;
        }
        if (oldestFirst.getLast().memory.remaining() < length) {
            oldestFirst.addLast(makeRoom(length));
        }
        Segment segment = oldestFirst.getLast();
        int at = segment.memory.position();
        segment.memory.putLong(NO_ADDRESS).putLong(owner).putInt(bucket);
        segment.memory.putInt(key.length()).putInt(length).put(key.array()).put(row);
        owners.computeIfAbsent(owner, first -> new int[maxSegments]);
        link(segment, at);
    }

    boolean contains(long owner, Bytes key) {
        return find(bucket(owner, key), owner, key) != NO_ADDRESS;
    }

    Optional<byte[]> remove(long owner, Bytes key) {
        return removeAt(find(bucket(owner, key), owner, key), key);
    }

    private Optional<byte[]> removeAt(long address, Bytes key) {
        if (address == NO_ADDRESS) {
            return Optional.empty();
        }
        Segment segment = segment(address);
        int at = (int) address;
        byte[] row = new byte[segment.memory.getInt(at + LENGTH_AT) - HEADER_BYTES - key.length()];
        segment.memory.get(at + HEADER_BYTES + key.length(), row);
        unlink(segment, at);
        segment.memory.putLong(at + OWNER_AT, NO_OWNER);
        return Optional.of(row);
    }

    private boolean isFull(int bucket) {
        int entries = 0;
        for (long address = buckets.get(bucket); address != NO_ADDRESS; address = next(address)) {
            entries++;
        }
        return entries >= MAX_BUCKET_ENTRIES;
    }

    private long find(int bucket, long owner, Bytes key) {
        for (long address = buckets.get(bucket); address != NO_ADDRESS; address = next(address)) {
            ByteBuffer memory = segment(address).memory;
            int at = (int) address;
            if (memory.getLong(at + OWNER_AT) == owner
                    && memory.slice(at + HEADER_BYTES, memory.getInt(at + KEY_LENGTH_AT))
                            .equals(ByteBuffer.wrap(key.array()))) {
                return address;
            }
        }
        return NO_ADDRESS;
    }

    /** Compacting a fuller segment costs more for each freed byte, so that waits until no memory is left. */
    private Segment makeRoom(int length) {
        boolean mayGrow = segments.size() < maxSegments;
        int wantedBytes = Math.max(length, mayGrow ? segmentBytes / 2 : segmentBytes / 8);
        Optional<Segment> emptiest = segments.stream()
                .filter(segment -> segmentBytes - segment.liveBytes >= wantedBytes)
                .min(Comparator.comparingInt(segment -> segment.liveBytes));
        if (emptiest.isEmpty() && mayGrow) {
            try {
                return addSegment();
            } catch (OutOfMemoryError usedByOthers) {
                // Other verticles of this JVM share Java's limit for direct buffers.
                maxSegments = segments.size();
            }
        }
        if (emptiest.isEmpty()) {
            liveBytes.overflow();
        }
        Segment reused = emptiest.orElseGet(oldestFirst::getFirst);
        oldestFirst.remove(reused);
        compact(reused, emptiest.isPresent());
        return reused;
    }

    private Segment addSegment() {
        Segment added = new Segment(segments.size(), allocator.apply(segmentBytes));
        segments.add(added);
        return added;
    }

    private void compact(Segment segment, boolean keepLiveEntries) {
        ByteBuffer memory = segment.memory;
        int end = 0;
        int at = 0;
        while (at < memory.position()) {
            int length = memory.getInt(at + LENGTH_AT);
            long owner = memory.getLong(at + OWNER_AT);
            if (owner != NO_OWNER) {
                unlink(segment, at);
            }
            if (keepLiveEntries && owners.containsKey(owner)) {
                memory.put(end, memory, at, length);
                link(segment, end);
                end += length;
            }
            at += length;
        }
        memory.position(end);
    }

    private void link(Segment segment, int at) {
        int bucket = segment.memory.getInt(at + BUCKET_AT);
        segment.memory.putLong(at, buckets.get(bucket));
        buckets.put(bucket, segment.address(at));
        count(segment, at, 1);
    }

    private void unlink(Segment segment, int at) {
        long address = segment.address(at);
        int bucket = segment.memory.getInt(at + BUCKET_AT);
        long before = buckets.get(bucket);
        if (before == address) {
            buckets.put(bucket, next(address));
        } else {
            while (next(before) != address) {
                before = next(before);
            }
            segment(before).memory.putLong((int) before, next(address));
        }
        count(segment, at, -1);
    }

    private void count(Segment segment, int at, int sign) {
        int[] bytesOfOwner = owners.get(segment.memory.getLong(at + OWNER_AT));
        if (bytesOfOwner != null) {
            int bytes = sign * segment.memory.getInt(at + LENGTH_AT);
            bytesOfOwner[segment.index] += bytes;
            segment.liveBytes += bytes;
            liveBytes.add(bytes);
        }
    }

    private int bucket(long owner, Bytes key) {
        return Math.floorMod(KeyHash.hash(key.array(), 0, key.length(), owner), buckets.capacity());
    }

    private long next(long address) {
        return segment(address).memory.getLong((int) address);
    }

    private Segment segment(long address) {
        return segments.get((int) (address >>> Integer.SIZE) - 1);
    }
}
