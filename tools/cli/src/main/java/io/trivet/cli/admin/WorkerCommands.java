package io.trivet.cli.admin;

import io.trivet.api.ClusterStatus;
import io.trivet.api.ClusterVerdict;
import io.trivet.api.NotDoneException;
import io.trivet.api.impl.Plurals;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.CommandPlan;
import io.trivet.cli.terminal.Confirmation;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The admin commands, which change the workers that hold replicas. */
public final class WorkerCommands {
    private WorkerCommands() {}

    abstract static class OnWorker extends MovingCommand {
        @Parameters(paramLabel = "WORKER", description = "A name from 'trivet workers'.")
        String worker;

        Stream<ClusterStatus.Storage> storageIn(ClusterStatus cluster) {
            return cluster.nodes().stream()
                    .filter(node -> worker.equals(node.name())
                            || worker.equals("" + node.storage().number()))
                    .map(ClusterStatus.Node::storage);
        }
    }

    @Command(
            description = "Moves all replicas away from a worker.",
            footer = {"  trivet drain w4 && trivet remove w4", "  trivet drain w4 --wait 0"})
    public static final class Drain extends OnWorker {
        @Override
        Future<JsonObject> send() {
            return client.admin().drain(worker);
        }

        @Override
        int remaining(ClusterStatus cluster) {
            return storageIn(cluster)
                    .mapToInt(storage -> Math.max(storage.replicas(), storage.mapVoter() ? 1 : 0))
                    .max()
                    .orElseGet(() -> super.remaining(cluster));
        }
    }

    @Command(description = "Allows replicas on a drained worker again.", footer = "  trivet undrain w4")
    public static final class Undrain extends OnWorker {
        @Override
        Future<JsonObject> send() {
            return client.admin().undrain(worker);
        }
    }

    @Command(
            description = {
                "Removes a worker that is drained or down, for good.",
                "Needs a confirmation unless the worker is drained."
            },
            footer = "  trivet remove w4")
    public static final class Remove extends OnWorker {
        @Mixin
        private Confirmation confirmation;

        @Override
        Future<JsonObject> send() {
            confirm(confirmation, "remove", this::plan);
            return client.admin().remove(worker);
        }

        private CommandPlan plan() {
            Map<String, Object> json = client.admin().cluster().await().getMap();
            ClusterStatus cluster = ClusterStatus.of(json);
            List<ClusterStatus.Storage> own = storageIn(cluster).toList();
            if (own.isEmpty()) {
                throw new CliFailure(CliFailure.NOT_FOUND, "'trivet workers' has no worker '" + worker + "'.");
            }
            // A worker that is starting is listed without its replicas.
            boolean holdsData =
                    own.stream().anyMatch(each -> each.replicas() > 0 || each.mapVoter() || each.number() < 0);
            int replicas =
                    own.stream().mapToInt(ClusterStatus.Storage::replicas).sum();
            return CommandPlan.of(
                            holdsData,
                            "This gives up " + worker + " and its " + Plurals.count(replicas, "replica")
                                    + " for good. The worker can never return with its database.",
                            "The cluster refuses that if the worker is up and not drained, or if a quorum needs it.")
                    .and(ClusterVerdict.of(json).damagedWorkers().stream()
                            .map(other -> "Warning: " + other + " is damaged, and " + worker
                                    + " may have the only good copy of some keys."));
        }
    }

    @Command(
            description = "Rebuilds the replicas of workers that are down, without delay.",
            footer = "  trivet rebalance")
    public static final class Rebalance extends MovingCommand {
        @Override
        Future<JsonObject> send() {
            return client.admin().rebalance();
        }
    }

    @Command(
            description = {
                "Prepares one node for a restart.",
                "Give exactly one --url. This command ignores TRIVET_URL.",
                "The node at --url hands over the partitions that it leads. Only a restart makes it ready again."
                        + " A worker refuses while a quorum depends on it; try again later."
            },
            footer = "  trivet leave --url https://10.0.0.1:8000")
    public static final class Leave extends ClientCommand {
        @Override
        protected int run() {
            String url = shared.requireOneUrl();
            client.admin().leave(url).await();
            return done(JsonObject.of("url", url, "left", true), "Done. You can now restart the node.");
        }
    }

    @Command(
            description = {
                "Continues after a lost quorum. This can lose data.",
                "Describes the loss first, and asks for your confirmation."
            },
            footer = {"  trivet recover w1 w2", "  trivet recover w1 w2 --confirm \"$cluster_id\""})
    public static final class Recover extends MovingCommand {
        @Parameters(arity = "1..*", paramLabel = "WORKER", description = "The workers that are lost for good.")
        private List<String> lost;

        @Option(
                names = "--confirm",
                paramLabel = "ID",
                description = "Like --yes, but only for the cluster with this id.")
        private String clusterId;

        @Mixin
        private Confirmation confirmation;

        @Override
        Future<JsonObject> send() {
            try {
                // Without the cluster's id, the server only describes the loss.
                return Future.succeededFuture(client.admin().recover(lost, null).await());
            } catch (NotDoneException refusal) {
                if (!refusal.type().equals("not-confirmed")) {
                    throw refusal;
                }
                String id = (String) refusal.problem().get("confirm");
                CommandPlan plan = CommandPlan.of(
                                true,
                                (String) refusal.problem().get("risk"),
                                "Stop all writers and the scheduled backups first, if you will restore a backup.")
                        .and(client.admin().status().await().workers().stream().flatMap(this::warnOfWrongName));
                confirmation.acceptIfNamed(clusterId, id);
                confirm(confirmation, "recover", () -> plan);
                return client.admin().recover(lost, id);
            }
        }

        private Stream<String> warnOfWrongName(ClusterStatus.Node worker) {
            boolean isNamed = lost.contains(worker.name())
                    || lost.contains("" + worker.storage().number());
            if (isNamed != worker.isServing() || worker.storage().replicas() == 0) {
                return Stream.empty();
            }
            return Stream.of("Warning: " + worker.name()
                    + (isNamed ? " is up. Check the names." : " is down too. Start it first, or name it as lost too."));
        }
    }
}
