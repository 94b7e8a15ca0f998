package io.trivet.core.consensus.cache;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.limit.LimitRegistry;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The arena has 1 MiB, and each entry takes about 250 bytes. */
class RowArenaTest {
    private static final int MAX_BYTES = 1 << 20;

    private long allocatedBytes;
    private boolean outOfMemory;
    private final RowArena arena = new RowArena(LimitRegistry.unread(), MAX_BYTES, bytes -> {
        if (outOfMemory) {
            throw new OutOfMemoryError();
        }
        allocatedBytes += bytes;
        return ByteBuffer.allocateDirect(bytes);
    });
    private final Random random = new Random(1);
    private final long owner = arena.newOwner();

    private static Bytes key(int number) {
        return Bytes.utf8("key" + number);
    }

    private void put(long by, IntStream keys) {
        keys.forEach(number -> arena.put(by, key(number), new byte[215]));
    }

    private long kept(int from, int to) {
        return IntStream.range(from, to)
                .filter(number -> arena.contains(owner, key(number)))
                .count();
    }

    @Test
    void dropsNothingWhileItHasRoom() {
        put(owner, IntStream.range(0, 3_400));
        put(owner, random.ints(50_000, 0, 3_000));
        assertEquals(3_400, kept(0, 3_400));
    }

    @Test
    void takesLittleMemoryForFewKeys() {
        put(owner, random.ints(50_000, 0, 100));
        assertTrue(allocatedBytes < MAX_BYTES / 3);
    }

    @Test
    void dropsTheOldestRowsWhenItIsFull() {
        put(owner, IntStream.range(0, 10_000));
        assertEquals(0, kept(0, 5_000));
        assertEquals(3_000, kept(7_000, 10_000));
        assertTrue(allocatedBytes <= MAX_BYTES);
    }

    @Test
    void keepsItsSizeIfJavaRefusesMoreMemory() {
        outOfMemory = true;
        put(owner, IntStream.range(0, 3_000));
        assertEquals(0, kept(0, 1_000));
        assertEquals(100, kept(2_900, 3_000));
    }

    @Test
    void theRowsOfAReleasedOwnerMakeRoom() {
        long other = arena.newOwner();
        put(owner, IntStream.range(0, 1_500));
        put(other, IntStream.range(0, 2_000));
        arena.release(other);
        put(owner, IntStream.range(1_500, 3_400));
        assertEquals(3_400, kept(0, 3_400));
    }

    @Test
    void returnsOnlyTheOwnersLastRow() {
        long[] owners = {owner, arena.newOwner(), arena.newOwner()};
        Map<List<Object>, byte[]> expected = new HashMap<>();
        int found = 0;
        for (int step = 1; step <= 200_000; step++) {
            int index = random.nextInt(owners.length);
            Bytes key = key(random.nextInt(3_000));
            if (step % 20_000 == 0) {
                arena.release(owners[index]);
                owners[index] = arena.newOwner();
            } else if (random.nextInt(3) > 0) {
                byte[] row = new byte[random.nextInt(step % 5_000 == 0 ? 400_000 : 400)];
                random.nextBytes(row);
                arena.put(owners[index], key, row);
                expected.put(List.of(owners[index], key), row);
            } else {
                byte[] last = expected.remove(List.of(owners[index], key));
                Optional<byte[]> row = arena.remove(owners[index], key);
                if (row.isPresent()) {
                    assertArrayEquals(last, row.get());
                    found++;
                }
            }
        }
        assertTrue(found > 10_000, found + " rows");
    }
}
