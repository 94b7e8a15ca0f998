package io.trivet.benchmark.tools;

import java.nio.file.Path;
import java.util.List;

/** The source tree that {@code testing/bench} runs in. */
public final class Checkout {
    public static final Path ROOT = Path.of(System.getProperty("trivet.root", "."));
    public static final String LOCAL_SCRIPT = ROOT.resolve("deploy/local").toString();

    public static final String PROGRAM =
            ROOT.resolve("deploy/distribution/target/trivet/bin/trivet").toString();

    private Checkout() {}

    public static String commit() {
        return ExternalTool.firstLine(List.of("git", "-C", ROOT.toString(), "describe", "--always", "--dirty"));
    }
}
