package io.trivet.system.damage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** Damages pages in the files of one node. Create a new instance after each refill. */
public final class DatabaseFiles {

    public enum Kind {
        ZEROS,
        OLD_COPY,
        FLIPPED_BIT
    }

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
    private final Map<String, RelationFile> files = new TreeMap<>();
    private boolean hasSmallBuffers;

    public DatabaseFiles(DataDirNode node, Random random) throws IOException {
        this.node = node;
        Path data = node.postgres().home().resolve("data");
        node.sql("trivet", RELATIONS)
                .forEach(row -> files.put(row.getString(0), new RelationFile(data.resolve(row.getString(1)), random)));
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
        for (RelationFile file : files.values()) {
            file.keepCopy();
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
        return files.get(relation).damagePageWith(text, kind);
    }
}
