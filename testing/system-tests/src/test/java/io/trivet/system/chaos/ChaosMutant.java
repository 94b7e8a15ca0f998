package io.trivet.system.chaos;

import io.trivet.simulation.mutant.Mutants;
import io.trivet.simulation.mutant.SourcePatch;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A deliberate safety bug that {@code ChaosIT} must detect on a real cluster.
 *
 * @param isDense whether the dense phase must detect it
 */
public record ChaosMutant(String name, String text, SourcePatch patch, boolean isDense) {
    static final List<ChaosMutant> ALL = List.of(
            new ChaosMutant(
                    "early-answer",
                    "an acceptor answers before the commit",
                    SourcePatch.in("DurableAnswer").replace("return storage.commit(write).map(toResponse);", """
                            storage.commit(write);
                            var stored = write.rows().stream().map(row -> ReplicaStorage.RowStatus.STORED).toList();
                            return Future.succeededFuture(toResponse.apply(new CommitResult(stored)));"""),
                    false),
            fromSimulation("unconfirmed", "confirm-every-read: a read is not confirmed"),
            fromSimulation("lower-ballot", "refuse-lower-ballots: an acceptor takes a lower ballot"),
            fromSimulation("believing", "learn-from-quorum: a leader trusts a row that no quorum stores"),
            fromSimulation("no-wipe", "wipe-before-joining: a joining replica keeps its old rows"),
            fromSimulation("half-transaction", "ask-anchor-before-dropping: a gateway drops the intents of its commit"),
            dense("disputed-key", "read-doubtful-keys: a lane without leaders leaves out its disputed keys"),
            dense("missed-change", "scan-for-missed-changes: a new leader reports only rows of later ballots"),
            new ChaosMutant(
                    "many-tombstones",
                    "a list ends early behind many deleted keys",
                    SourcePatch.in("ListQuery").insertAfter("rows = BY_INDEX", ".replace(\"r.surplus or\", \"\")"),
                    true));

    private static ChaosMutant fromSimulation(String name, String mutant) {
        return new ChaosMutant(name, mutant, Mutants.named(mutant).patch(), false);
    }

    private static ChaosMutant dense(String name, String mutant) {
        return new ChaosMutant(name, mutant, Mutants.named(mutant).patch(), true);
    }

    public static ChaosMutant named(String name) {
        return ALL.stream()
                .filter(mutation -> mutation.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No mutant is called '" + name + "'. There are: "
                        + ALL.stream().map(ChaosMutant::name).collect(Collectors.joining(", "))));
    }
}
