package io.trivet.benchmark;

import io.trivet.deploy.tools.Cancellation;
import io.trivet.deploy.tools.Terminal;
import java.nio.file.Path;
import java.util.List;

/** The program behind deploy/bench. */
public final class Bench {
    private Bench() {}

    public static void main(String[] arguments) {
        Cancellation cancellation = Cancellation.onShutdown();
        String program = System.getProperty("trivet.command", "deploy/bench");
        Path root = Path.of(System.getProperty("trivet.root", "."));
        int exitCode = 1;
        try {
            Screen screen = new Screen(Terminal.standard());
            exitCode = new Benchmark(program, root, screen, cancellation).run(List.of(arguments));
        } finally {
            // Also when this program is at fault itself: nobody is to wait for it then.
            cancellation.cleanupFinished();
        }
        System.exit(exitCode);
    }
}
