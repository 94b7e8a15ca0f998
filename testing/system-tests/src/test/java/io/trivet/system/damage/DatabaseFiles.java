package io.trivet.system.damage;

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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Damages pages in the files of one node. Create a new instance after each refill. */
public final class DatabaseFiles {

    public enum Kind {
        ZEROS,
        OLD_COPY,
        FLIPPED_BIT
    }

    private static final int PAGE_BYTES = 8192;

    /** All of the worker's relations, and the catalogs that describe them. TOAST tables are named after their owner. */
    private static final String RELATIONS = """
            select regexp_replace(c.relname, 'pg_toast_\\d+', t.relname || '_toast'), pg_relation_filepath(c.oid)
            from pg_class t join pg_class c on c.oid in (t.oid, t.reltoastrelid)
              or c.oid in (select indexrelid from pg_index where indrelid in (t.oid, t.reltoastrelid))
            where t.relnamespace = 'public'::regnamespace and t.relkind in ('r', 'S')
              or c.oid = t.oid and t.relname in ('pg_class', 'pg_attribute', 'pg_index', 'pg_class_oid_index')""";

    /** Fills the shared buffers ten times. A page that was used often survives five of these passes. */
    private static final String EVICT = """
            create unlogged table ballast (filler text) with (fillfactor = 10);
            insert into ballast select repeat('x', 1000)
            from generate_series(1, (select 10 * setting::int from pg_settings where name = 'shared_buffers'));
            drop table ballast""";

    private final DataDirNode node;
    private final Random random;
    private final Map<String, Path> files = new TreeMap<>();
    private final Map<String, List<byte[]>> oldCopies = new HashMap<>();
    private boolean hasSmallBuffers;

    public DatabaseFiles(DataDirNode node, Random random) throws IOException {
        this.node = node;
        this.random = random;
        Path data = node.postgres().home().resolve("data");
        node.sql("trivet", RELATIONS).forEach(row -> files.put(row.getString(0), data.resolve(row.getString(1))));
        // The worker replaces this file by itself. ListIndexTest covers that.
        files.keySet().removeIf(name -> name.startsWith("rows_by_key"));
        node.sql("postgres", "alter system set shared_buffers = '2MB'");
        node.sql("postgres", "checkpoint");
        keepCopies();
    }

    public interface Damage {
        void apply() throws IOException;
    }

    /** A clean stop leaves no WAL that could restore the pages. */
    public void whileStopped(Damage damage) throws IOException {
        node.stop();
        keepCopies();
        damage.apply();
        node.start();
        hasSmallBuffers = true;
    }

    /** Large shared buffers take too long to empty, and they shrink only at a restart. */
    public boolean canDamageWhileRunning() {
        return hasSmallBuffers;
    }

    /** Pauses the worker meanwhile, so that no page is in the shared buffers when it is damaged. */
    public void whileRunning(Damage damage) throws IOException {
        node.control().pause();
        try {
            node.sql("postgres", EVICT);
            keepCopies();
            damage.apply();
        } finally {
            node.control().unpause();
        }
    }

    private void keepCopies() throws IOException {
        for (Map.Entry<String, Path> file : files.entrySet()) {
            oldCopies
                    .computeIfAbsent(file.getKey(), name -> new ArrayList<>())
                    .add(Files.readAllBytes(file.getValue()));
        }
    }

    public Set<String> relations() {
        return files.keySet();
    }

    /** Returns false if this kind of damage would change no page of the relation. */
    public boolean damageRandomPage(String relation, Kind kind) throws IOException {
        return damagePageWith("", relation, kind);
    }

    public boolean damagePageWith(String text, String relation, Kind kind) throws IOException {
        byte[] content = Files.readAllBytes(files.get(relation));
        List<Integer> numbers = new ArrayList<>(
                IntStream.range(0, content.length / PAGE_BYTES).boxed().toList());
        Collections.shuffle(numbers, random);
        for (int number : numbers) {
            byte[] page = page(content, number);
            byte[] damaged = switch (kind) {
                case ZEROS -> new byte[PAGE_BYTES];
                case OLD_COPY -> oldCopy(relation, number, page);
                case FLIPPED_BIT -> flipBit(page.clone());
            };
            if (!Arrays.equals(page, damaged) && new String(page, StandardCharsets.ISO_8859_1).contains(text)) {
                try (FileChannel file = FileChannel.open(files.get(relation), StandardOpenOption.WRITE)) {
                    file.write(ByteBuffer.wrap(damaged), (long) number * PAGE_BYTES);
                }
                return true;
            }
        }
        return false;
    }

    /** A page starts with the WAL position of its last change. */
    private byte[] oldCopy(String relation, int number, byte[] current) {
        List<byte[]> older = oldCopies.get(relation).stream()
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
