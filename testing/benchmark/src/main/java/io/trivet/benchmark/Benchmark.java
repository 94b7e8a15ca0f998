package io.trivet.benchmark;

import io.trivet.benchmark.plan.BenchmarkPlan;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.report.BenchmarkResults;
import io.trivet.benchmark.report.BenchmarkResults.MeasurementResult;
import io.trivet.benchmark.report.BenchmarkResults.RoundResult;
import io.trivet.benchmark.report.HtmlResults;
import io.trivet.benchmark.report.JsonResults;
import io.trivet.benchmark.report.TextResults;
import io.trivet.benchmark.system.BenchmarkContext;
import io.trivet.benchmark.system.EtcdSystem;
import io.trivet.benchmark.system.HttpBaseline;
import io.trivet.benchmark.system.MachineInfo;
import io.trivet.benchmark.system.PostgresBaseline;
import io.trivet.benchmark.system.ProcessStatistics.ProcessKind;
import io.trivet.benchmark.system.RecoveryBenchmark;
import io.trivet.benchmark.system.RecoveryResult;
import io.trivet.benchmark.system.SystemUnderTest.RunningSystems;
import io.trivet.benchmark.system.TrivetSystem;
import io.trivet.benchmark.system.WorkDirectory;
import io.trivet.local.TlsMode;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.CliSupport;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The command behind {@code testing/bench}. It starts the systems, measures them in turn and writes the reports. */
public final class Benchmark {
    /** Puts the cluster with TLS beyond the ports of the plain cluster's workers. */
    private static final int TLS_PORT_OFFSET = 20;

    private final Path repositoryRoot = Path.of(System.getProperty("trivet.root", "."));
    private final BenchmarkOptions options;
    private final BenchmarkPlan plan;
    private final Terminal terminal;
    private final Cancellation cancellation;

    private final Map<Measurement, List<RoundResult>> rounds = new LinkedHashMap<>();
    private Map<String, String> machine = Map.of();
    private Map<ProcessKind, Double> idleCores = Map.of();
    private Optional<RecoveryResult> recovery = Optional.empty();

    private Benchmark(BenchmarkOptions options, Terminal terminal, Cancellation cancellation) {
        this.options = options;
        this.plan = options.plan();
        this.terminal = terminal;
        this.cancellation = cancellation;
    }

    public static void main(String[] arguments) {
        String program = CliSupport.programName("testing/bench");
        Terminal terminal = Terminal.standard();
        CliSupport.runAndExit(cancellation -> CliSupport.reportErrors(terminal, program + " --help", () -> {
            BenchmarkOptions options = BenchmarkOptions.parse(List.of(arguments));
            if (options.help()) {
                terminal.println(BenchmarkOptions.helpText(program));
                return 0;
            }
            return new Benchmark(options, terminal, cancellation).run();
        }));
    }

    private int run() {
        if (plan.groups().isEmpty() && !options.includesStart() && !options.includesRecovery()) {
            throw UserError.usage("These options select no measurement.");
        }

        try {
            if (!plan.groups().isEmpty()) {
                compare();
            }
            if (options.includesStart()) {
                measureStart();
            }
            if (options.includesRecovery()) {
                measureRecovery();
            }
        } finally {
            // Report partial results after Ctrl-C or a failure.
            report(results());
        }
        return results().errors() == 0 ? 0 : UserError.EXIT_FAILED;
    }

    private void compare() {
        try (WorkDirectory directory = WorkDirectory.createIn(options.dataDirectory());
                BenchmarkContext context = BenchmarkContext.open(directory, terminal, cancellation);
                RunningSystems systems = new RunningSystems()) {
            recordMachine(directory);
            startSystems(systems, plan.subjects(), context);
            BenchmarkRun run = new BenchmarkRun(systems, context, this::addRound);
            context.println("Running %d measurements, each in %d rounds of %d s. First data set: %s."
                    .formatted(
                            plan.count(),
                            options.rounds(),
                            options.duration().toSeconds(),
                            plan.groups().get(0).data()));
            run.run(plan, options.warmUp(), options.rounds(), options.duration());
            idleCores = run.measureIdleCpu();
        }
    }

    private void measureStart() {
        List<Subject> subjects = options.trivetOnly() ? List.of(Subject.TRIVET) : List.of(Subject.TRIVET, Subject.ETCD);
        try (WorkDirectory directory = WorkDirectory.createIn(options.dataDirectory());
                BenchmarkContext context = BenchmarkContext.open(directory, terminal, cancellation);
                RunningSystems systems = new RunningSystems()) {
            recordMachine(directory);
            startSystems(systems, Set.copyOf(subjects), context);
            new BenchmarkRun(systems, context, this::addRound).runAfterStart(subjects);
        }
    }

    /** Runs last and on a separate cluster, because it destroys a worker. */
    private void measureRecovery() {
        try (WorkDirectory directory = WorkDirectory.createIn(options.dataDirectory());
                BenchmarkContext context = BenchmarkContext.open(directory, terminal, cancellation)) {
            recordMachine(directory);
            context.showProgress("Starting a cluster for the recovery benchmark");
            try (TrivetSystem trivet = startTrivet(context)) {
                RecoveryBenchmark benchmark = new RecoveryBenchmark(trivet, options.recoveryData());
                recovery = Optional.of(benchmark.run(options.warmUp(), options.duration()));
            }
        }
    }

    private TrivetSystem startTrivet(BenchmarkContext context) {
        return startTrivet(context, options.port(), options.tls());
    }

    private TrivetSystem startTrivet(BenchmarkContext context, int port, TlsMode tls) {
        String localScript = repositoryRoot.resolve("deploy/local").toString();
        return TrivetSystem.start(context, localScript, port, options.workers(), tls);
    }

    /** Starts Trivet last, so that a measurement can follow its start at once. */
    private void startSystems(RunningSystems systems, Set<Subject> subjects, BenchmarkContext context) {
        context.showProgress("Starting the systems");

        systems.startIfNeeded(subjects, List.of(Subject.POSTGRES), () -> PostgresBaseline.start(context));
        systems.startIfNeeded(
                subjects,
                List.of(Subject.ROUTE),
                () -> HttpBaseline.start(context, plan.groups().get(0).data().valueBytes()));
        systems.startIfNeeded(subjects, List.of(Subject.ETCD, Subject.ETCD_GRPC), () -> EtcdSystem.start(context));
        systems.startIfNeeded(
                subjects,
                List.of(Subject.TRIVET_TLS),
                () -> startTrivet(context, options.port() + TLS_PORT_OFFSET, TlsMode.CLUSTER));
        systems.startIfNeeded(subjects, Subject.OF_TRIVET, () -> startTrivet(context));
    }

    private void recordMachine(WorkDirectory directory) {
        if (!machine.isEmpty()) {
            return;
        }
        String commit = MachineInfo.version("git", "-C", repositoryRoot.toString(), "describe", "--always", "--dirty");
        Map<String, String> facts = MachineInfo.collect(directory, commit);
        facts.put("workers", Integer.toString(options.workers()));
        facts.put("Trivet TLS", options.tls().description());
        facts.put("wrk", MachineInfo.version("wrk", "-v"));
        if (!options.trivetOnly()) {
            facts.put("etcd", MachineInfo.version("etcd", "--version"));
        }
        if (plan.subjects().contains(Subject.POSTGRES)) {
            facts.put("pgbench", MachineInfo.version("pgbench", "--version"));
        }
        machine = facts;
    }

    private void addRound(Measurement measurement, RoundResult round) {
        rounds.computeIfAbsent(measurement, ignored -> new ArrayList<>()).add(round);
    }

    private BenchmarkResults results() {
        List<MeasurementResult> all = rounds.entrySet().stream()
                .map(entry -> new MeasurementResult(entry.getKey(), List.copyOf(entry.getValue())))
                .toList();
        return new BenchmarkResults(machine, idleCores, all, recovery);
    }

    private void report(BenchmarkResults results) {
        if (!results.isEmpty()) {
            terminal.println("\n" + new TextResults(results).text());
            write(
                    options.json().orElse(defaultReportFile("bench.json")),
                    new JsonResults(results).json().encodePrettily());
            write(options.html().orElse(defaultReportFile("bench.html")), new HtmlResults(results).html());
        }
    }

    private Path defaultReportFile(String name) {
        return repositoryRoot.resolve("testing/benchmark/target").resolve(name);
    }

    private void write(Path file, String text) {
        try {
            Files.writeString(file, text);
            terminal.println("Wrote " + file);
        } catch (IOException e) {
            throw new UserError("Cannot write " + file + " (" + e + ").");
        }
    }
}
