package io.trivet.benchmark.scale;

import io.trivet.benchmark.scale.ScaleOptions.Part;
import io.trivet.benchmark.system.BenchmarkContext;
import io.trivet.benchmark.system.WorkDirectory;
import io.trivet.benchmark.tools.ExternalTool;
import io.trivet.benchmark.tools.RaftProduct;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import java.util.function.Consumer;

/** Runs the parts of {@code testing/bench scale}. */
public record ScaleBenchmark(ScaleOptions options, Terminal terminal, Cancellation cancellation) {
    /** Returns the exit code. */
    public int run() {
        ScaleFigures figures = new ScaleFigures(terminal::println);
        terminal.println(
                ExternalTool.version("wrk", "wrk") + (options.trivetOnly() ? "" : "; " + RaftProduct.ETCD.version()));
        try {
            if (options.includes(Part.KEYS) || options.includes(Part.RESTART) || options.includes(Part.MOVES)) {
                inNewDirectory(context -> new KeyGrowth(options, context, figures).run());
            }
            if (options.includes(Part.DISK)) {
                inNewDirectory(context -> new SlowDisk(options, context, figures).run());
            }
            if (options.includes(Part.MACHINES)) {
                new MachineGrowth(options, figures).run(this::inNewDirectory);
            }
            if (options.includes(Part.COST)) {
                for (int workers : options.workerCounts()) {
                    inNewDirectory(context -> CostGrowth.run(options, context, figures, workers));
                }
            }
        } finally {
            figures.printRatios();
        }
        return figures.errors() == 0 ? 0 : UserError.EXIT_FAILED;
    }

    private void inNewDirectory(Consumer<BenchmarkContext> part) {
        try (WorkDirectory directory = WorkDirectory.createIn(options.location().dataDirectory());
                BenchmarkContext context = BenchmarkContext.open(directory, terminal, cancellation)) {
            part.accept(context);
        }
    }
}
