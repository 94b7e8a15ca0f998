package io.trivet.cli.connection;

import io.trivet.certs.CertsCommand;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.settings.HttpListenerSettings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
            "Each host gets a directory with its files for /etc/trivet. Its one node is a worker and a controller,"
                    + " and runs its own PostgreSQL. The client file lets other commands find the cluster."
        },
        sortOptions = false,
        footerHeading = "%nExamples:%n",
        footer = {"  ${COMMAND-FULL-NAME} 10.0.0.1 10.0.0.2 10.0.0.3", "  ${COMMAND-FULL-NAME} --add 10.0.0.4"})
public final class InitCommand implements Callable<Integer> {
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

    @Option(names = "--add", description = "Adds hosts to the cluster in that directory, and to its client file.")
    private boolean add;

    @Option(names = "--consul", description = "Lets these hosts also serve Consul's key-value API, on port 8500.")
    private boolean consul;

    private final Optional<Path> defaultClientFile;

    public InitCommand(Map<String, String> environment) {
        this.defaultClientFile = ClientFile.ofUser(environment);
    }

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
                    + " To add hosts to a cluster, use --add. For one machine, use 'trivet server --dev'.");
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
        writeHosts(files, new ClusterFiles.Existing(0, List.of(), HostSettings.ofNewCluster(hosts)));
        print("""
                - Keep %s secret. You need it to add hosts, and to renew certificates.
                - The tokens of admin, backup and prometheus expire on %s. See 'trivet users --help'.\
                """, out, LocalDate.ofInstant(expiry, ZoneOffset.UTC));
        return 0;
    }

    private int addHosts(ClusterFiles files) throws IOException {
        ClusterFiles.Existing existing = files.readExisting();
        hosts.forEach(files::requireNewHost);
        int code = createCertificates();
        if (code != 0) {
            return code;
        }
        writeHosts(files, existing);
        return 0;
    }

    private void writeHosts(ClusterFiles files, ClusterFiles.Existing existing) throws IOException {
        List<String> urls = Stream.concat(existing.hosts().stream(), hosts.stream())
                .map(HostSettings::url)
                .toList();
        for (String host : hosts) {
            int number = existing.highestWorker() + 1 + hosts.indexOf(host);
            JsonObject settings = HostSettings.node(number, host, existing.settings());
            if (consul) {
                settings.put("CONSUL_PORT", HttpListenerSettings.USUAL_CONSUL_PORT);
            }
            files.writeHost(host, settings, urls);
            print("Created %s for the node w%d.", out.resolve(host), number);
        }
        Path clientFile = files.writeClientFile(urls);
        print("""

                Next steps:
                - Copy each new host's files to /etc/trivet on that machine:
                    scp %1$s/%2$s/* root@%2$s:/etc/trivet/
                - On each new machine, run:
                    systemctl enable --now trivet trivet-backup.timer
                - Check the cluster:
                    %3$strivet status\
                """, out, hosts.get(0), makeDefault(clientFile) ? "" : ClientFile.VARIABLE + "=" + clientFile + " ");
    }

    /** Returns whether commands find this file by themselves. The file of another cluster stays the default. */
    private boolean makeDefault(Path clientFile) {
        if (defaultClientFile.isEmpty()) {
            return false;
        }
        Path link = defaultClientFile.get();
        try {
            if (!add && !Files.exists(link)) {
                Files.createDirectories(link.getParent());
                // A link to a deleted directory does not count as existing.
                Files.deleteIfExists(link);
                Files.createSymbolicLink(link, clientFile);
                print("Created %s. Commands without --url now go to this cluster.", link);
            }
            return Files.exists(link) && Files.isSameFile(link, clientFile);
        } catch (IOException failure) {
            print("Cannot create %s (%s). The other files are complete.", link, failure);
            return false;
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
