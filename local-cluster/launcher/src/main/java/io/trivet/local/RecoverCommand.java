package io.trivet.local;

import io.trivet.client.TrivetException;
import io.trivet.local.tools.UserError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code recover} command, which makes partitions available again after a permanent loss of quorum. */
@Command(
        name = "recover",
        customSynopsis = "recover --lost w1,w2",
        description = "Restores service after too many workers are permanently lost. May lose data. Without --yes,"
                + " only shows the risk.")
final class RecoverCommand extends LocalCommand {
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(60);

    @Option(names = "--lost", split = ",", paramLabel = "WORKER", description = "The workers that are lost for good.")
    private List<String> listed = new ArrayList<>();

    /** Lets {@code --lost w1, w2} work despite the space. */
    @Parameters(hidden = true)
    private List<String> further = new ArrayList<>();

    @Option(names = "--yes", description = "Accepts the possible loss of data.")
    boolean confirmed;

    List<String> lost() {
        List<String> names = Stream.concat(listed.stream(), further.stream())
                .filter(name -> !name.isBlank())
                .map(String::strip)
                .distinct()
                .toList();
        if (names.isEmpty()) {
            throw UserError.usage("'recover' needs the permanently lost workers, for example --lost w1,w2.");
        }
        return names;
    }

    @Override
    int run() {
        List<String> lost = lost();
        lost.forEach(this::checkNotRunning);
        try (LocalClient client = LocalClient.of(context.cluster())) {
            ClusterOverview overview = client.overview();
            overview.outageReason().ifPresent(terminal::println);
            if (!confirmed) {
                printRisk(client, lost);
                throw new UserError("Nothing was changed. If the loss is permanent, confirm with "
                        + context.hint("recover --lost " + String.join(",", lost) + " --yes") + ".");
            }
            recover(client, lost, overview.clusterId());
        }
        return 0;
    }

    /** The server refuses an unconfirmed request, and describes the possible loss. */
    private void printRisk(LocalClient client, List<String> lost) {
        try {
            client.send(admin -> admin.recover(lost, null));
        } catch (TrivetException refusal) {
            if (!refusal.type().equals("not-confirmed")) {
                throw refusal;
            }
            terminal.println(refusal.problem().getString("risk"));
        }
    }

    private void recover(LocalClient client, List<String> lost, String clusterId) {
        AtomicLong mapVersion = new AtomicLong();
        // The lock keeps other commands from starting the lost workers before the spec marks them as removed.
        directory.withLock(() -> {
            mapVersion.set(client.send(admin -> admin.recover(lost, clusterId)));
            directory.writeSpec(directory.readSpec().markRemoved(lost));
        });
        String names = String.join(", ", lost);
        terminal.println("Removed " + names + " from the cluster.");
        client.awaitMoves(
                context,
                "Recovering:",
                overview -> overview.remainingAsOf(mapVersion.get(), overview.unavailable()),
                STALL_TIMEOUT,
                "Some partitions are still unavailable. They recover once all surviving workers are up; "
                        + context.hint("status") + " shows which are missing.");
        terminal.println("All partitions are available. " + names + " cannot rejoin with the old data."
                + " Use 'remove' to delete that data, or 'replace' to rejoin with an empty database.");
    }

    private void checkNotRunning(String name) {
        if (context.cluster().process(context.worker(name).name()).isRunning()) {
            throw new UserError(name + " is still running, so it is not lost. Nothing was changed. Use 'remove " + name
                    + "' to take it out without data loss, or 'kill " + name + "' before you recover.");
        }
    }
}
