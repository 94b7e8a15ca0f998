package io.trivet.deploy.local;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes Java's optimizing compiler (C2) yield the CPU to requests. In a new local cluster, the compilers of all nodes
 * would otherwise take a third of two cores while the nodes are at their slowest.
 *
 * <p>Java's option for this would also slow down the quick compiler, which a new node needs at once. So this class
 * uses {@code renice}, which works for single threads only on Linux.
 */
final class CompilerPriority {
    private static final Logger LOG = LoggerFactory.getLogger(CompilerPriority.class);
    private static final Path OWN_THREADS = Path.of("/proc/self/task");

    /** About a tenth of a normal thread's share. With less, a node under constant load might never get fast. */
    private static final String NICENESS = "10";

    private CompilerPriority() {}

    /** Does nothing where the system does not allow it. Compiler threads that start later inherit the priority. */
    static void lower() {
        try (Stream<Path> listed = Files.list(OWN_THREADS)) {
            List<Path> threads = listed.toList();
            for (Path thread : threads) {
                if (Files.readString(thread.resolve("comm")).startsWith("C2 Compiler")) {
                    new ProcessBuilder(
                                    "renice",
                                    "-n",
                                    NICENESS,
                                    "-p",
                                    thread.getFileName().toString())
                            .redirectOutput(Redirect.DISCARD)
                            .redirectError(Redirect.DISCARD)
                            .start();
                }
            }
        } catch (IOException unsupported) {
            LOG.debug("The compiler keeps its normal priority: {}", unsupported.toString());
        }
    }
}
