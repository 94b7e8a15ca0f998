package io.trivet.system.answers;

import static io.trivet.system.answers.AnswerClient.now;
import static io.trivet.system.answers.AnswerClient.oneIn;
import static io.trivet.system.answers.AnswerClient.pick;

import io.trivet.system.chaos.BackupTaker;
import io.trivet.system.support.ProgressLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the folders of an {@link AnswerLoad}, and how its clients write and list them. */
final class FolderMix {
    static final String HISTORIES = "kept/";

    private static final int LARGE_GROUPS = 6;

    /** The cache of a lane holds folders of up to 512 keys. */
    private static final int KEYS_OF_LARGE_GROUP = 520;

    private static final int HOT_KEYS = 20;
    private static final int READERS = 8;

    /** The keys that are written below each prefix. */
    final Map<String, List<String>> folders = new LinkedHashMap<>();

    private final List<Runnable> reads = new ArrayList<>();
    private final ClientThreads threads;
    private final AnswerClient client;
    private final AnswerReader reader;
    private final KeyWriter writer;
    private final String root;

    FolderMix(ClientThreads threads, KeyWriter writer, String root) {
        this.threads = threads;
        this.client = writer.client();
        this.reader = new AnswerReader(client, client.check);
        this.writer = writer;
        this.root = root;
    }

    /** Writes the first keys, and adds the clients to the threads. */
    void prepare(ProgressLog progress) {
        addLargeGroups();
        addSmallFolders();
        addTree();
        addTombstones();
        folders.put(root, folders.values().stream().flatMap(List::stream).toList());
        addReaders(progress);
    }

    /** Most keys of a large group are written at most once between two checks, so no later event hides a lost one. */
    private void addLargeGroups() {
        for (int group = 0; group < LARGE_GROUPS; group++) {
            String prefix = root + "@large" + group + "/";
            List<String> keys = addFolder(prefix, "%03d", KEYS_OF_LARGE_GROUP);
            List<String> hot = keys.subList(0, HOT_KEYS);
            keys.stream()
                    .map(key -> KeyWriter.put(key, "first"))
                    .gather(Gatherers.windowFixed(100))
                    .forEach(writer::write);
            threads.addWriter(
                    10, () -> writer.write(oneIn(10) ? writer.anyChange(pick(keys)) : KeyWriter.put(pick(hot))));
            threads.addReader(0, () -> reader.walk(anyQuery(prefix), HOT_KEYS, 1));
        }
    }

    private void addSmallFolders() {
        List<List<String>> changing = Stream.of("@small/", "flat/")
                .map(name -> addFolder(root + name, "%d", 30))
                .toList();
        threads.addWriter(50, () -> writer.write(writer.anyChange(pick(pick(changing)))));
        List<List<String>> atomic = Stream.of("@pairs/", "pairs/", HISTORIES)
                .map(name -> addFolder(root + name, "%d", 8))
                .toList();
        threads.addWriter(
                50,
                () -> writer.commit(
                        someOf(pick(atomic)).map(writer::putOrDelete).toList()));
        threads.addWriter(500, () -> writer.fillAndDelete(root + "gone/" + now() + "/"));
    }

    /** Most subfolders have a second key that stays, and the others come and go. */
    private void addTree() {
        List<String> tree = addFolder(root + "tree/", "%d/a", 60);
        writer.write(
                tree.stream().limit(50).map(key -> KeyWriter.put(key + "z")).toList());
        tree.stream().gather(Gatherers.windowFixed(15)).forEach(keys -> {
            threads.addWriter(10, () -> writer.write(writer.putOrDelete(pick(keys))));
            threads.addReader(0, () -> reader.walk(ListTarget.of(root + "tree/").withFolders(), 30, 2));
        });
    }

    /** The query for a short page gives up after 233 tombstones, and another query must then find the last key. */
    private void addTombstones() {
        List<String> keys = addFolder(root + "@holes/", "%03d", 260);
        keys.stream()
                .map(key -> KeyWriter.put(key, ""))
                .gather(Gatherers.windowFixed(100))
                .forEach(writer::write);
        keys.stream()
                .limit(259)
                .map(KeyWriter::delete)
                .gather(Gatherers.windowFixed(100))
                .forEach(writer::write);
        addRead(1, () -> reader.walk(ListTarget.of(root + "@holes/"), 7, 1));
    }

    private static Stream<String> someOf(List<String> keys) {
        return Stream.generate(() -> pick(keys)).limit(3).distinct();
    }

    private List<String> addFolder(String prefix, String format, int keys) {
        folders.put(
                prefix,
                IntStream.range(0, keys)
                        .mapToObj(i -> prefix + format.formatted(i))
                        .toList());
        return folders.get(prefix);
    }

    private void addReaders(ProgressLog progress) {
        String locks = client.options.prefix() + "locks/";
        threads.addWriter(200, () -> writer.toggleLock(locks, pick(List.of("a", "b", "c", "d"))));
        addRead(1, () -> reader.locks(locks));
        addRead(6, () -> reader.walk(anyRange(anyQuery(anyPrefix())).withRandomForm(), pick(List.of(7, 20, 200)), 5));
        addRead(2, () -> reader.snapshot(anyRange(anyQuery(anyPrefix())).withRandomForm()));
        addRead(1, () -> reader.count(anyRange(ListTarget.of(anyPrefix()))));
        ListTarget kept = ListTarget.of(root + HISTORIES);
        addRead(1, () -> reader.walk(kept.with("deleted", true, kept.selection().andDeleted()), 5, 2));
        addRead(1, () -> reader.consulKeys(anyPrefix(), oneIn(2)));
        addRead(1, () -> reader.consulRecurse(anyPrefix()));
        for (int i = 0; i < READERS; i++) {
            threads.addReader(5, () -> pick(reads).run());
        }
        threads.addReader(6_000, () -> reader.export(root + "pairs/"));
        BackupTaker backups = new BackupTaker(
                client.loop.vertx(),
                () -> client.options.clientOptions(client.cluster.nodes()),
                client.options.files().resolve("answers.backup"),
                progress);
        threads.addReader(3_000, () -> reader.backup(backups, oneIn(4) ? root : anyPrefix()));
    }

    /** Prefers the small folders, because a read of a large one takes the CPU of many small ones. */
    private String anyPrefix() {
        int maxKeys = oneIn(6) ? Integer.MAX_VALUE : 100;
        return pick(folders.keySet().stream()
                .filter(prefix -> folders.get(prefix).size() <= maxKeys)
                .toList());
    }

    private static ListTarget anyQuery(String prefix) {
        return oneIn(2) ? ListTarget.of(prefix) : ListTarget.of(prefix).withValues();
    }

    private ListTarget anyRange(ListTarget query) {
        return query.withRandomRange(folders.get(query.selection().prefix()));
    }

    private void addRead(int weight, Runnable read) {
        reads.addAll(Collections.nCopies(weight, read));
    }
}
