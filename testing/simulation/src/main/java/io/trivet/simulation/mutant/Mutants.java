package io.trivet.simulation.mutant;

import java.util.List;
import java.util.stream.Stream;

/** Lists all mutants. Each name starts with the rule in docs/internals/rules.md that it breaks, or with "leak". */
public final class Mutants {
    /** Changes nothing, and must not be caught. This shows that patching alone causes no violation. */
    public static final Mutant CONTROL =
            Mutant.of("control", SourcePatch.in("Acceptor").replace("class Acceptor", "class Acceptor"));

    private Mutants() {}

    public static List<Mutant> protocol() {
        return Stream.of(
                        ReplicaMutants.ALL,
                        LeaderMutants.ALL,
                        SettledRowMutants.ALL,
                        DamageMutants.ALL,
                        ExactlyOnceMutants.ALL,
                        DiskMutants.ALL,
                        ListMutants.ALL,
                        FolderMutants.ALL,
                        LeakMutants.ALL)
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the mutants that only runs with watch clients can catch. */
    public static List<Mutant> watch() {
        return concat(WatchMutants.ALL, LeakMutants.OF_WATCHES);
    }

    /** Returns the mutants that only runs with backups can catch. */
    public static List<Mutant> backup() {
        return concat(BackupMutants.ALL, LeakMutants.OF_BACKUPS);
    }

    /** Returns the mutants that only runs with transactions and backups can catch. */
    public static List<Mutant> transactions() {
        return concat(TransactionMutants.ALL, ListMutants.ACROSS_KEYS);
    }

    /** Returns the mutants that only runs whose keys keep their versions can catch. */
    public static List<Mutant> undo() {
        return UndoMutants.ALL;
    }

    /** Returns the mutants that only runs with linked sites can catch. */
    public static List<Mutant> sites() {
        return SiteMutants.ALL;
    }

    /** Returns the mutants that only runs with upgrades can catch. */
    public static List<Mutant> upgrades() {
        return UpgradeMutants.ALL;
    }

    /** Returns the mutants that only runs with the real time limits can catch. */
    public static List<Mutant> healing() {
        return concat(NodeMutants.ALL, LeakMutants.OF_NODES);
    }

    private static List<Mutant> concat(List<Mutant> first, List<Mutant> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    public static Mutant named(String name) {
        return all().filter(mutant -> mutant.name().equals(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("Unknown mutant: " + name));
    }

    public static Stream<Mutant> all() {
        return Stream.of(protocol(), watch(), backup(), transactions(), undo(), sites(), upgrades(), healing())
                .flatMap(List::stream);
    }
}
