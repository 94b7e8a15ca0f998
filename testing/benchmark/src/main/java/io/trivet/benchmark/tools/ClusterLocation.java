package io.trivet.benchmark.tools;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The options that say where a benchmark runs its clusters. */
public final class ClusterLocation {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The directory for temporary data. It must be on a disk (default: /var/tmp).")
    private Path dataDirectory = Path.of("/var/tmp");

    /** The default keeps PostgreSQL's ports below 32,768. Connections of earlier loads may occupy higher ports. */
    @Option(names = "--port", paramLabel = "N", description = "Trivet's first port (default: 9500).")
    private int port = 9_500;

    public void validate() {
        BenchArguments.checkRange("--port", port, 1_024, 30_000);
    }

    public Path dataDirectory() {
        return dataDirectory;
    }

    public int port() {
        return port;
    }
}
