package io.trivet.benchmark;

import io.trivet.benchmark.load.Http;
import io.trivet.benchmark.plan.BenchmarkPlan;
import io.trivet.benchmark.plan.Subject;
import io.trivet.benchmark.report.BenchmarkResults;
import io.trivet.benchmark.report.HtmlReport;
import io.trivet.benchmark.report.JsonReport;
import io.trivet.benchmark.report.TextReport;
import io.trivet.benchmark.system.BenchmarkContext;
import io.trivet.benchmark.system.EtcdSystem;
import io.trivet.benchmark.system.HttpBaseline;
import io.trivet.benchmark.system.MachineInfo;
import io.trivet.benchmark.system.PostgresBaseline;
import io.trivet.benchmark.system.RecoveryBenchmark;
import io.trivet.benchmark.system.RunningSystems;
import io.trivet.benchmark.system.Sql;
import io.trivet.benchmark.system.TrivetSystem;
import io.trivet.benchmark.system.WorkDirectory;
import io.trivet.deploy.tools.Cancellation;
import io.trivet.deploy.tools.UserError;
import io.trivet.postgres.PostgresException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Starts all that is compared, measures it in turn, and says what was found.
 *
 * @param program as it was typed
 * @param root the top of the source tree
 */
record Benchmark(String program, Path root, Screen screen, Cancellation cancellation) {
    int run(List<String> arguments) {
        try {
            BenchmarkOptions options = BenchmarkOptions.parse(arguments);
            if (options.help()) {
                screen.say(Help.text(program));
                return 0;
            }
            return measure(options);
        } catch (UserError e) {
            screen.terminal().err().println(e.getMessage());
            return e.exitCode();
        } catch (PostgresException e) {
            screen.terminal().err().println(e.getMessage());
            return 1;
        }
    }

    private int measure(BenchmarkOptions options) {
        BenchmarkPlan plan = options.plan();
        if (plan.groups().isEmpty() && !options.includesRecovery()) {
            throw UserError.usage("That leaves nothing to measure.");
        }
        Findings findings = new Findings();
        try {
            if (!plan.groups().isEmpty()) {
                compare(plan, options, findings);
            }
            if (options.includesRecovery()) {
                measureRecovery(plan, options, findings);
            }
        } finally {
            // Who ends it early wants to see what there is by then.
            report(findings.results(), options);
        }
        return findings.results().errors() == 0 ? 0 : 1;
    }

    private void compare(BenchmarkPlan plan, BenchmarkOptions options, Findings findings) {
        try (WorkDirectory directory = WorkDirectory.createIn(options.dataDirectory());
                Http http = new Http();
                RunningSystems systems = new RunningSystems()) {
            findings.machine(machineInfo(directory, plan, options));
            startSystems(systems, context(directory, http), plan, options);
            BenchmarkRun run = new BenchmarkRun(systems, new Sql(http.vertx()), screen, cancellation);
            findings.compared(run::results);
            screen.say("%d cells, %d rounds of %d s each, of %s to begin with."
                    .formatted(
                            plan.count(),
                            options.rounds(),
                            options.duration().toSeconds(),
                            plan.groups().get(0).data()));
            run.warmUp(plan, options.warmUp());
            run.run(plan, options.rounds(), options.duration());
            findings.idle(run.measureIdleCpu());
        }
    }

    /** On a cluster of its own, after all else has ended: it does not come out of this as it was. */
    private void measureRecovery(BenchmarkPlan plan, BenchmarkOptions options, Findings findings) {
        try (WorkDirectory directory = WorkDirectory.createIn(options.dataDirectory());
                Http http = new Http()) {
            if (plan.groups().isEmpty()) {
                findings.machine(machineInfo(directory, plan, options));
            }
            screen.progress("Starting a cluster that is to lose a worker");
            BenchmarkContext context = context(directory, http);
            try (TrivetSystem trivet = TrivetSystem.start(context, localScript(), options.port(), options.workers())) {
                RecoveryBenchmark healing = new RecoveryBenchmark(context, trivet, options.recoveryData());
                findings.recovery(healing.run(options.warmUp(), options.duration()));
            }
        }
    }

    private BenchmarkContext context(WorkDirectory directory, Http http) {
        return new BenchmarkContext(
                directory, directory.extractResource("load.lua"), http, cancellation, screen::progress);
    }

    private String localScript() {
        return root.resolve("deploy").resolve("local").toString();
    }

    private void startSystems(
            RunningSystems systems, BenchmarkContext context, BenchmarkPlan plan, BenchmarkOptions options) {
        screen.progress("Starting all that is measured");
        Set<Subject> subjects = plan.subjects();
        int bytes = plan.groups().get(0).data().valueBytes();
        systems.startIfNeeded(subjects, List.of(Subject.POSTGRES), () -> PostgresBaseline.start(context));
        systems.startIfNeeded(subjects, List.of(Subject.ROUTE), () -> HttpBaseline.start(context, bytes));
        systems.startIfNeeded(subjects, List.of(Subject.ETCD, Subject.ETCD_GRPC), () -> EtcdSystem.start(context));
        systems.startIfNeeded(
                subjects,
                List.of(Subject.TRIVET),
                () -> TrivetSystem.start(context, localScript(), options.port(), options.workers()));
    }

    private Map<String, String> machineInfo(WorkDirectory directory, BenchmarkPlan plan, BenchmarkOptions options) {
        String commit = MachineInfo.version("git", "-C", root.toString(), "describe", "--always", "--dirty");
        Map<String, String> facts = MachineInfo.collect(directory, commit);
        facts.put("workers", Integer.toString(options.workers()));
        facts.put("wrk", MachineInfo.version("wrk", "-v"));
        if (plan.subjects().contains(Subject.ETCD)) {
            facts.put("etcd", MachineInfo.version("etcd", "--version"));
        }
        if (plan.subjects().contains(Subject.POSTGRES)) {
            facts.put("pgbench", MachineInfo.version("pgbench", "--version"));
        }
        return facts;
    }

    private void report(BenchmarkResults results, BenchmarkOptions options) {
        if (!results.isEmpty()) {
            screen.say("\n" + new TextReport(results).text());
            write(
                    options.json().orElse(defaultReportFile("bench.json")),
                    new JsonReport(results).json().encodePrettily());
            write(options.html().orElse(defaultReportFile("bench.html")), new HtmlReport(results).html());
        }
    }

    private Path defaultReportFile(String name) {
        return root.resolve("deploy").resolve("benchmark").resolve("target").resolve(name);
    }

    private void write(Path file, String text) {
        try {
            Files.writeString(file, text);
            screen.say("Written: " + file);
        } catch (IOException e) {
            throw new UserError(file + " cannot be written (" + e + ").");
        }
    }
}
