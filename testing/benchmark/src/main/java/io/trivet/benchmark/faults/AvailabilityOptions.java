package io.trivet.benchmark.faults;

import static io.trivet.benchmark.tools.BenchArguments.checkRange;

import io.trivet.benchmark.tools.RaftProduct;
import io.trivet.local.cluster.ClusterDirectory;
import io.trivet.local.tools.UserError;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code testing/bench faults}, and its help text. */
@Command(
        sortOptions = false,
        abbreviateSynopsis = true,
        usageHelpWidth = 100,
        description = {
            "Injects faults under load, and shows second by second whether each client is served.",
            "Start a cluster with 'deploy/local -d' first. Without options, w2 is paused and resumed.%n"
        },
        footer = """
                %nEach client talks to one node only. It reads a counter, checks the value and increments it with a \
                conditional write. Every completed read or write is a success. The clients of a paused or killed \
                node do not count until it has been ready for 1 s. A round is void, and is repeated, if this program \
                stalls for 100 ms or the disk for 300 ms.

                Exit codes:
                  0  Every client had a success in every second, and no data was stale or lost.
                  1  A client had a second without a success, or saw wrong data.
                  2  Invalid usage, or no cluster found.
                  3  Inconclusive: every round was void and had a second without a success.""")
public final class AvailabilityOptions {
    private static final int MAX_PORTS = 100;

    @Option(names = "--fault", paramLabel = "TEXT", description = """
            'pause' or 'kill' with names such as w1, c1 or pg1, for example "kill w1". Repeat the option to run \
            several rounds.""")
    private List<String> faults = new ArrayList<>();

    @Option(
            names = "--faults",
            paramLabel = "N",
            description = "Run N rounds. By default they cycle through faults of workers, controllers and databases.")
    private Optional<Integer> faultCount = Optional.empty();

    @Option(
            names = "--seconds",
            split = ",",
            paramLabel = "B,D,A",
            hideParamSyntax = true,
            defaultValue = "10,8,8",
            description = "Seconds before, during and after a fault (default: 10,8,8).")
    private List<Integer> seconds;

    @Option(names = "--ports", paramLabel = "PORTS", description = "The HTTP ports of the nodes (default: 8000-8004).")
    private Optional<String> ports = Optional.empty();

    @Option(names = "--data", paramLabel = "DIR", description = "The directory that you gave to deploy/local, if any.")
    private Optional<Path> data = Optional.empty();

    @Option(names = "--cacert", paramLabel = "FILE", description = """
            For HTTPS without deploy/local: the authority to trust. Put an operator's token into TRIVET_TOKEN.""")
    private Optional<Path> authorities = Optional.empty();

    @Option(names = "--etcd", description = """
            Start a three-node etcd cluster and measure it instead. Pauses the leader and a follower; --faults 4 \
            also kills them.""")
    private boolean etcd;

    @Option(names = "--consul", description = "The same with three servers of Consul, and raft_multiplier 1.")
    private boolean consul;

    @Option(names = "--transfers", description = """
            Each write is a transaction that also moves money between two of 10 shared accounts. Only these \
            transactions count as successes. With --fault "pause c1", the gaps show how long a frozen gateway blocks \
            the other clients.""")
    private boolean transfers;

    @Option(names = "--lists", description = "Each read is a list, which needs the leaders of all partitions.")
    private boolean lists;

    @Option(names = "--clients", paramLabel = "N", description = "Clients per node (default: 2).")
    private int clients = 2;

    @Option(names = "--keys", paramLabel = "N", description = "Keys per client, spread over all leaders (default: 8).")
    private int keys = 8;

    @Option(names = "--pause", paramLabel = "MS", description = "A client's wait between increments (default: 8).")
    private int pauseMillis = 8;

    @Option(names = "--timeout", paramLabel = "MS", description = "The timeout of each request (default: 1000).")
    private int timeoutMillis = 1_000;

    /** The duration of each phase of a round. The last phase starts when the repair has finished. */
    record Phases(Duration before, Duration during, Duration after) {}

    public void validate() {
        if ((etcd || consul) && (ports.isPresent() || data.isPresent())) {
            throw UserError.usage("--etcd and --consul start their own cluster. Remove --ports and --data.");
        }
        if (Stream.of(etcd, consul, transfers, lists).filter(chosen -> chosen).count() > 1) {
            throw UserError.usage("--etcd, --consul, --transfers and --lists cannot be combined.");
        }
        if (ports().isEmpty() || ports().size() > MAX_PORTS) {
            throw UserError.usage("--ports needs 1 to " + MAX_PORTS + " ports, such as 8000-8004 or 8000,8001.");
        }
        if (seconds.size() != 3) {
            throw UserError.usage(
                    "--seconds needs three numbers, for before, during and after the fault, such as 10,8,8.");
        }
        seconds.forEach(each -> checkRange("--seconds", each, 1, 3_600));
        faultCount.ifPresent(count -> checkRange("--faults", count, 1, 10_000));
        checkRange("--clients", clients, 1, 26);
        checkRange("--keys", keys, 1, 1_000);
        checkRange("--pause", pauseMillis, 1, 10_000);
        checkRange("--timeout", timeoutMillis, 100, 30_000);
    }

    List<Integer> ports() {
        return Stream.of(ports.orElse("8000-8004").split(","))
                .map(part -> part.strip().split("-", 2))
                .flatMap(ends -> IntStream.rangeClosed(port(ends[0]), port(ends[ends.length - 1]))
                        .boxed())
                .distinct()
                .toList();
    }

    private static int port(String text) {
        if (!text.matches("\\d{1,5}")) {
            throw UserError.usage("--ports needs a number, not '" + text + "'.");
        }
        int port = Integer.parseInt(text);
        checkRange("--ports", port, 1, 65_535);
        return port;
    }

    Path dataDirectory() {
        return data.orElseGet(ClusterDirectory::defaultPath);
    }

    Duration pause() {
        return Duration.ofMillis(pauseMillis);
    }

    Duration timeout() {
        return Duration.ofMillis(timeoutMillis);
    }

    Phases phases() {
        List<Duration> parts = seconds.stream().map(Duration::ofSeconds).toList();
        return new Phases(parts.get(0), parts.get(1), parts.get(2));
    }

    List<String> faults() {
        return faults;
    }

    Optional<Integer> faultCount() {
        return faultCount;
    }

    Optional<Path> authorities() {
        return authorities;
    }

    Optional<RaftProduct> otherProduct() {
        return etcd || consul ? Optional.of(etcd ? RaftProduct.ETCD : RaftProduct.CONSUL) : Optional.empty();
    }

    boolean transfers() {
        return transfers;
    }

    boolean lists() {
        return lists;
    }

    int clients() {
        return clients;
    }

    int keys() {
        return keys;
    }
}
