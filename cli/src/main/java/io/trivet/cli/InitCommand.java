package io.trivet.cli;

import io.trivet.certs.CertsCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code trivet init}. */
@Command(
        name = "init",
        description = {
            "Writes the settings, certificates and first users of a cluster.",
            "Each host gets a directory with its files for /etc/trivet. Every host runs a worker, and the first two"
                    + " also run a controller. This command never overwrites a file."
        },
        sortOptions = false,
        footerHeading = "%nExamples:%n",
        footer = {"  ${COMMAND-FULL-NAME} 10.0.0.1 10.0.0.2 10.0.0.3", "  ${COMMAND-FULL-NAME} --add 10.0.0.4"})
final class InitCommand implements Callable<Integer> {
    /** A host is also the name of its directory and of its certificate. */
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,63}");

    private static final Duration TOKEN_LIFETIME = Duration.ofDays(365);

    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "1..*",
            paramLabel = "HOST",
            description = "The IPv4 address or the host name at which nodes and clients reach a machine.")
    private List<String> hosts;

    @Option(names = "--out", paramLabel = "DIR", description = "The directory for all files. Default: cluster.")
    private Path out = Path.of("cluster");

    @Option(names = "--add", description = "Adds workers to the cluster in that directory.")
    private boolean add;

    @Override
    public Integer call() {
        try {
            checkHosts();
            return add ? addHosts(new ClusterFiles(out)) : createCluster(new ClusterFiles(out));
        } catch (CliFailure failure) {
            spec.commandLine().getErr().println(failure.getMessage());
            return failure.exitCode();
        } catch (IOException failure) {
            spec.commandLine()
                    .getErr()
                    .printf(
                            "Cannot use %s (%s). Delete any files that this command has left, and try again.%n",
                            out, failure);
            return CliFailure.LOCAL;
        }
    }

    private void checkHosts() {
        for (String host : hosts) {
            if (!HOST.matcher(host).matches()) {
                throw CliFailure.usage("'" + host + "' is not an IPv4 address or a host name of up to 64 characters."
                        + " Nothing was written. Write it without a scheme or port.");
            }
        }
        if (Set.copyOf(hosts).size() < hosts.size()) {
            throw CliFailure.usage("A host appears twice. Nothing was written. Name each machine once.");
        }
        if (!add && hosts.size() < HostSettings.MAP_VOTERS) {
            throw CliFailure.usage("A cluster needs at least three hosts. Nothing was written."
                    + " To add hosts to a cluster, use --add. For one machine, use 'trivet local'.");
        }
    }

    private int createCluster(ClusterFiles files) throws IOException {
        files.createEmpty();
        int code = createCertificates();
        if (code != 0) {
            return code;
        }
        Instant expiry = Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(TOKEN_LIFETIME);
        files.writeUsers(expiry);
        List<String> seedNodes = HostSettings.seedNodes(hosts);
        for (String host : hosts.subList(0, HostSettings.CONTROLLERS)) {
            files.writeController(host, HostSettings.controller(hosts.indexOf(host) + 1, hosts));
        }
        writeWorkers(files, 1, seedNodes);
        print("""

                Next steps:
                - Copy each host's files to /etc/trivet on that machine:
                    scp %1$s/%2$s/* root@%2$s:/etc/trivet/
                - On each machine, run:
                    trivet-prepare-database && systemctl enable --now trivet-worker trivet-controller
                - Connect to the cluster:
                    export TRIVET_URL=%3$s
                    export TRIVET_CACERT=%1$s/ca.crt
                    trivet status --token-file %1$s/admin.token
                - Keep %1$s secret. You need it to add hosts and users, and to renew certificates.
                - The tokens of admin, backup and prometheus expire on %4$s. See 'trivet users --help'.\
                """, out, hosts.get(0), HostSettings.clientUrls(hosts), LocalDate.ofInstant(expiry, ZoneOffset.UTC));
        return 0;
    }

    private int addHosts(ClusterFiles files) throws IOException {
        ClusterFiles.Existing existing = files.readExisting();
        hosts.forEach(files::requireNewHost);
        int code = createCertificates();
        if (code != 0) {
            return code;
        }
        writeWorkers(files, existing.highestWorker() + 1, existing.seedNodes());
        print("""

                Next steps:
                - Copy each new host's files to /etc/trivet on that machine:
                    scp %1$s/%2$s/* root@%2$s:/etc/trivet/
                - On each new machine, run:
                    trivet-prepare-database && systemctl enable --now trivet-worker\
                """, out, hosts.get(0));
        return 0;
    }

    private void writeWorkers(ClusterFiles files, int firstNumber, List<String> seedNodes) throws IOException {
        for (int i = 0; i < hosts.size(); i++) {
            String host = hosts.get(i);
            files.writeWorker(host, HostSettings.worker(firstNumber + i, host, seedNodes));
            String controller = !add && i < HostSettings.CONTROLLERS ? " and the controller c" + (i + 1) : "";
            print("Created %s for the worker w%d%s.", out.resolve(host), firstNumber + i, controller);
        }
    }

    /** Drops the output of "certs create", because its next steps do not apply here. Returns its exit code. */
    private int createCertificates() {
        List<String> arguments = new ArrayList<>(List.of("create", "--out=" + out));
        arguments.addAll(hosts);
        return new CommandLine(new CertsCommand())
                .setOut(new PrintWriter(Writer.nullWriter()))
                .setErr(spec.commandLine().getErr())
                .execute(arguments.toArray(String[]::new));
    }

    private void print(String format, Object... arguments) {
        spec.commandLine().getOut().println(format.formatted(arguments));
    }
}
