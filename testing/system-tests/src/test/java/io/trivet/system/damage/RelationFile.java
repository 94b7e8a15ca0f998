package io.trivet.system.damage;

import io.trivet.system.damage.DatabaseFiles.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Damages pages in the file of one table or index. */
public final class RelationFile {
    private static final int PAGE_BYTES = 8192;

    private final Path path;
    private final Random random;
    private final List<byte[]> oldCopies = new ArrayList<>();

    public RelationFile(Path path, Random random) {
        this.path = path;
        this.random = random;
    }

    void keepCopy() throws IOException {
        oldCopies.add(Files.readAllBytes(path));
    }

    /** Returns false if this kind of damage would change no page that contains the text. */
    public boolean damagePageWith(String text, Kind kind) throws IOException {
        byte[] content = Files.readAllBytes(path);
        List<Integer> numbers = new ArrayList<>(
                IntStream.range(0, content.length / PAGE_BYTES).boxed().toList());
        Collections.shuffle(numbers, random);
        for (int number : numbers) {
            byte[] page = page(content, number);
            byte[] damaged = switch (kind) {
                case ZEROS -> new byte[PAGE_BYTES];
                case OLD_COPY -> oldCopy(number, page);
                case FLIPPED_BIT -> flipBit(page.clone());
            };
            if (!Arrays.equals(page, damaged) && new String(page, StandardCharsets.ISO_8859_1).contains(text)) {
                try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
                    file.write(ByteBuffer.wrap(damaged), (long) number * PAGE_BYTES);
                }
                return true;
            }
        }
        return false;
    }

    /** A page starts with the WAL position of its last change. */
    private byte[] oldCopy(int number, byte[] current) {
        List<byte[]> older = oldCopies.stream()
                .filter(copy -> copy.length > number * PAGE_BYTES)
                .map(copy -> page(copy, number))
                .filter(page -> !Arrays.equals(page, 0, Long.BYTES, current, 0, Long.BYTES))
                .toList();
        return older.isEmpty() ? current : older.get(random.nextInt(older.size()));
    }

    private byte[] flipBit(byte[] page) {
        page[random.nextInt(PAGE_BYTES)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        return page;
    }

    private static byte[] page(byte[] content, int number) {
        return Arrays.copyOfRange(content, number * PAGE_BYTES, (number + 1) * PAGE_BYTES);
    }
}
