package io.trivet.deploy;

import io.trivet.deploy.availability.AvailabilityDemo;
import io.trivet.deploy.tools.Cancellation;
import io.trivet.deploy.tools.Terminal;
import java.util.List;

/** The program behind deploy/demos/strip. */
public final class Strip {
    private Strip() {}

    public static void main(String[] arguments) {
        Cancellation interruption = Cancellation.onShutdown();
        String program = System.getProperty("trivet.command", "deploy/demos/strip");
        int exitCode = 1;
        try {
            exitCode = new AvailabilityDemo(program, Terminal.standard(), interruption).run(List.of(arguments));
        } finally {
            // Also when this program is at fault itself: nobody is to wait for it then.
            interruption.cleanupFinished();
        }
        System.exit(exitCode);
    }
}
