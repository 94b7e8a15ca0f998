package io.trivet.deploy;

import io.trivet.deploy.local.LocalCli;
import io.trivet.deploy.tools.Cancellation;
import io.trivet.deploy.tools.Terminal;
import java.util.List;

/** The program behind deploy/local. */
public final class Local {
    private Local() {}

    public static void main(String[] arguments) {
        Cancellation interruption = Cancellation.onShutdown();
        String program = System.getProperty("trivet.command", "deploy/local");
        int exitCode;
        try {
            exitCode = LocalCli.of(program, Terminal.standard(), interruption).run(List.of(arguments));
        } finally {
            // Also when this program is at fault itself: nobody is to wait for it then.
            interruption.cleanupFinished();
        }
        System.exit(exitCode);
    }
}
