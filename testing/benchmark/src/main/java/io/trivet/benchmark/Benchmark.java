package io.trivet.benchmark;

import io.trivet.benchmark.plan.BenchmarkPlan;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.report.BenchmarkResults;
import io.trivet.benchmark.report.BenchmarkResults.MeasurementResult;
import io.trivet.benchmark.report.BenchmarkResults.RoundResult;
import io.trivet.benchmark.report.ComparisonChart;
import io.trivet.benchmark.report.JsonResults;
import io.trivet.benchmark.report.TextResults;
import io.trivet.benchmark.system.BenchmarkContext;
import io.trivet.benchmark.system.ConsulSystem;
import io.trivet.benchmark.system.EtcdSystem;
import io.trivet.benchmark.system.LocalTrivet;
import io.trivet.benchmark.system.MachineInfo;
import io.trivet.benchmark.system.SystemUnderTest.RunningSystems;
import io.trivet.benchmark.system.ThreeNodeTrivet;
import io.trivet.benchmark.system.WorkDirectory;
import io.trivet.benchmark.tools.ExternalTool;
import io.trivet.benchmark.tools.RaftProcess;
import io.trivet.benchmark.tools.RaftProduct;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Starts the systems, measures them in turn and reports the results. */
final class Benchmark {
    private final BenchmarkOptions options;
    private final Terminal terminal;
    private final Cancellation cancellation;

    private final Map<Measurement, List<RoundResult>> rounds = new LinkedHashMap<>();
    private final Map<String, String> machine = new LinkedHashMap<>();
    private final List<Subject> missing = new ArrayList<>();

    Benchmark(BenchmarkOptions options, Terminal terminal, Cancellation cancellation) {
        this.options = options;
        this.terminal = terminal;
        this.cancellation = cancellation;
    }

    /** Returns the exit code. */
    int run() {
        if (!Files.isReadable(Path.of("/proc/self/stat"))) {
            throw UserError.usage("Cannot read /proc to measure CPU time. The benchmark requires Linux.");
        }
        machine.put("wrk", ExternalTool.version("wrk", "wrk"));
        if (!options.trivetOnly()) {
            findOrSkip("etcd", RaftProduct.ETCD, Subject.OF_ETCD);
            findOrSkip("consul", RaftProduct.CONSUL, List.of(Subject.CONSUL));
        }
        try {
            if (options.plan(missing).count() > 0) {
                measure(options.plan(missing));
            }
            // This cluster runs alone, because even its idle nodes would take CPU time from the others.
            if (options.includesLocal()) {
                measure(BenchmarkPlan.local());
            }
        } finally {
            // Report partial results after Ctrl-C or a failure.
            report(results());
        }
        return results().errors() == 0 ? 0 : UserError.EXIT_FAILED;
    }

    private void measure(BenchmarkPlan plan) {
        try (WorkDirectory directory = WorkDirectory.createIn(options.location().dataDirectory());
                BenchmarkContext context = BenchmarkContext.open(directory, terminal, cancellation);
                RunningSystems systems = new RunningSystems()) {
            MachineInfo.collect(directory).forEach(machine::putIfAbsent);
            machine.put("node memory", RaftProcess.NODE_MEMORY);
            startSystems(systems, plan.subjects(), context);
            BenchmarkRun run = new BenchmarkRun(systems, context, this::addRound);
            context.println("Running %d measurements, each in %d rounds of %d s. First data set: %s."
                    .formatted(
                            plan.count(),
                            options.rounds(),
                            options.duration().toSeconds(),
                            plan.groups().get(0).data()));
            run.run(plan, options.warmUp(), options.rounds(), options.duration());
        }
    }

    private void startSystems(RunningSystems systems, Set<Subject> subjects, BenchmarkContext context) {
        context.showProgress("Starting the systems");
        int port = options.location().port();
        systems.startIfNeeded(subjects, Subject.OF_ETCD, () -> new EtcdSystem(context, RaftProcess.DEFAULT_NODES));
        systems.startIfNeeded(subjects, List.of(Subject.CONSUL), () -> new ConsulSystem(context));
        systems.startIfNeeded(
                subjects, Subject.OF_TRIVET, () -> ThreeNodeTrivet.start(context, port, besideJson("-logs")));
        systems.startIfNeeded(
                subjects,
                List.of(Subject.TRIVET_LOCAL),
                () -> LocalTrivet.start(context, port, LocalTrivet.DEFAULT_WORKERS));
    }

    private void findOrSkip(String program, RaftProduct product, List<Subject> subjects) {
        try {
            machine.put(program, product.version());
        } catch (UserError notInstalled) {
            terminal.println("To measure " + program + " too, put it on the PATH. " + notInstalled.getMessage());
            missing.addAll(subjects);
        }
    }

    private void addRound(Measurement measurement, RoundResult round) {
        rounds.computeIfAbsent(measurement, ignored -> new ArrayList<>()).add(round);
    }

    private BenchmarkResults results() {
        List<MeasurementResult> all = rounds.entrySet().stream()
                .map(entry -> new MeasurementResult(entry.getKey(), List.copyOf(entry.getValue())))
                .toList();
        return new BenchmarkResults(machine, all);
    }

    private void report(BenchmarkResults results) {
        if (!results.all().isEmpty()) {
            terminal.println("\n" + new TextResults(results).text());
            write(options.json(), new JsonResults(results).json().encodePrettily() + "\n");
            write(besideJson(".svg"), new ComparisonChart(results).svg());
        }
    }

    private Path besideJson(String ending) {
        return Path.of(options.json().toString().replaceFirst("\\.json$", "") + ending);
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
