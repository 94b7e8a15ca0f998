package io.trivet.benchmark.scale;

import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.benchmark.system.BenchmarkContext;
import io.trivet.benchmark.system.LocalTrivet;
import io.trivet.benchmark.tools.ExternalTool;
import io.trivet.local.tools.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures one cluster whose data exceeds its memory, in alternating rounds with and without a delay of each read. */
record SlowDisk(ScaleOptions options, BenchmarkContext context, ScaleFigures figures) {
    private static final int WORKERS = 3;
    private static final int SLOW_MICROS = 500;

    /** The positions in the file that slow-disk.c shares. */
    private static final int MICROS = 0;

    private static final int DELAYED_READS = 1;

    void run() {
        ExternalTool.version("gcc", "gcc");
        Path sharedFile = context.directory().resolve("slow-disk.shared");
        LongBuffer shared = map(sharedFile);
        String library = compile("slow-disk.so", sharedFile, "-shared");
        List<String> eviction = new ArrayList<>(List.of(compile("slow-disk", sharedFile, "-pie")));
        DataSet data = options.dataSets().getLast();
        try (LocalTrivet trivet =
                LocalTrivet.start(context, options.location().port(), WORKERS, "LD_PRELOAD=" + library)) {
            trivet.preload(data, 0);
            eviction.addAll(trivet.rowFilePatterns());
            ExternalTool evicting = ExternalTool.start(eviction);
            try (evicting) {
                long failovers = trivet.failovers();
                List.of(Workload.PUT, Workload.GET).forEach(workload -> measure(trivet, data, workload, shared));
                context.println("Failovers during these loads: " + (trivet.failovers() - failovers));
            }
        }
    }

    private void measure(LocalTrivet trivet, DataSet data, Workload workload, LongBuffer shared) {
        Load load = trivet.createLoad(new Measurement(workload, data, KeyGrowth.CONNECTIONS, Subject.TRIVET), 0);
        String fast = KeyGrowth.name(Subject.TRIVET, data, KeyGrowth.rate(workload) + " beyond the memory");
        String slow = fast + " on a slow disk";
        load.warmUp(options.warmUp());
        for (int round = 0; round < options.rounds(); round++) {
            figures.measure(fast, trivet, load);
            shared.put(DELAYED_READS, 0).put(MICROS, SLOW_MICROS);
            figures.measure(slow, trivet, load);
            shared.put(MICROS, 0);
            if (shared.get(DELAYED_READS) == 0) {
                throw new UserError("PostgreSQL has read nothing from the disk. Raise --keys.");
            }
            context.println(
                    "  %,d reads were delayed by %d microseconds".formatted(shared.get(DELAYED_READS), SLOW_MICROS));
        }
        figures.compare(slow, fast);
    }

    private String compile(String name, Path sharedFile, String kind) {
        String source = context.directory().extractResource("slow-disk.c").toString();
        String result = context.directory().resolve(name).toString();
        List<String> command =
                List.of("gcc", kind, "-fPIC", "-DSHARED_FILE=\"" + sharedFile + "\"", "-o", result, source);
        ExternalTool.run(context.cancellation(), Duration.ofMinutes(1), command);
        return result;
    }

    private static LongBuffer map(Path file) {
        try (FileChannel channel =
                FileChannel.open(Files.createFile(file), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            // PostgreSQL may run as another user.
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
            return channel.map(FileChannel.MapMode.READ_WRITE, 0, 2 * Long.BYTES)
                    .order(ByteOrder.nativeOrder())
                    .asLongBuffer();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
