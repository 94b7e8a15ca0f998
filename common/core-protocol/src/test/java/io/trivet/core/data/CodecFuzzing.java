package io.trivet.core.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.fixture.Allocation;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;

/** Corrupts encoded messages and checks how decoders handle them. */
public final class CodecFuzzing {
    private CodecFuzzing() {}

    /** Overwrites, removes, repeats or cuts off some bytes. */
    public static byte[] mutate(byte[] bytes, Random random) {
        int at = random.nextInt(Math.max(1, bytes.length));
        int end = Math.min(bytes.length, at + 1 + random.nextInt(9));
        byte[] result = bytes.clone();
        switch (random.nextInt(5)) {
            case 0 -> Arrays.fill(result, at, end, (byte) random.nextInt());
            case 1 -> Arrays.fill(result, at, end, (byte) 0xFF);
            case 2 -> result = Arrays.copyOf(result, at);
            case 3 -> result = concat(Arrays.copyOf(bytes, at), Arrays.copyOfRange(bytes, end, bytes.length));
            default -> result = concat(Arrays.copyOf(bytes, end), Arrays.copyOfRange(bytes, at, bytes.length));
        }
        return result;
    }

    private static byte[] concat(byte[] a, byte[] b) {
        byte[] both = Arrays.copyOf(a, a.length + b.length);
        System.arraycopy(b, 0, both, a.length, b.length);
        return both;
    }

    /** Asserts that the bytes are either rejected or the only encoding of their value. Returns true if rejected. */
    public static <T> boolean assertRejectedOrCanonical(
            byte[] bytes, Function<byte[], T> decode, Function<T, byte[]> encode) {
        T read;
        try {
            read = decode.apply(bytes);
        } catch (IllegalArgumentException rejected) {
            return true;
        }
        assertArrayEquals(bytes, encode.apply(read), () -> "two encodings of " + read);
        return false;
    }

    public static <T> void assertTruncationsRejected(byte[] bytes, Function<byte[], T> decode) {
        for (int length = 0; length < bytes.length; length++) {
            byte[] truncated = Arrays.copyOf(bytes, length);
            assertThrows(IllegalArgumentException.class, () -> decode.apply(truncated));
        }
        byte[] longer = Arrays.copyOf(bytes, bytes.length + 1);
        assertThrows(IllegalArgumentException.class, () -> decode.apply(longer));
    }

    /**
     * Writes large lengths over every position of a message, as variable-length and as four-byte numbers. The decoder
     * may only throw {@link IllegalArgumentException}, and must allocate in proportion to the real size.
     */
    public static void assertFalseLengthsAllocateLittle(byte[] bytes, Consumer<byte[]> decode) {
        for (int at = 0; at < bytes.length; at++) {
            for (int length : new int[] {1_000_000, Integer.MAX_VALUE, -1}) {
                ByteWriter number = new ByteWriter();
                number.writeVarint(length);
                assertAllocatesLittle(replace(bytes, at, 1, number.toByteArray()), decode);
                assertAllocatesLittle(
                        replace(
                                bytes,
                                at,
                                4,
                                ByteBuffer.allocate(4).putInt(length).array()),
                        decode);
            }
        }
    }

    private static byte[] replace(byte[] bytes, int at, int count, byte[] replacement) {
        byte[] rest = Arrays.copyOfRange(bytes, Math.min(at + count, bytes.length), bytes.length);
        return concat(concat(Arrays.copyOf(bytes, at), replacement), rest);
    }

    private static void assertAllocatesLittle(byte[] bytes, Consumer<byte[]> decode) {
        Allocation.assertAtMost((64 << 10) + 64L * bytes.length, () -> {
            try {
                decode.accept(bytes);
            } catch (IllegalArgumentException rejected) {
                return;
            }
        });
    }
}
