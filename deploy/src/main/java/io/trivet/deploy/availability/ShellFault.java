package io.trivet.deploy.availability;

import io.trivet.deploy.tools.UserError;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A fault by two commands of whoever measures, such as {@code docker compose pause w2} and its contrary. */
record ShellFault(String breaking, String mending) {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    FaultTarget.Fault fault(Set<FaultTarget.EntryPoint> away) {
        return new FaultTarget.Fault(breaking, breaking, away, () -> run(breaking), () -> run(mending));
    }

    private static void run(String command) {
        try {
            Process process = new ProcessBuilder("sh", "-c", command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroy();
                throw UserError.usage("'" + command + "' did not end within " + LIMIT.toSeconds() + " s.");
            }
            if (process.exitValue() != 0) {
                throw UserError.usage("'" + command + "' ended with exit code " + process.exitValue() + ".");
            }
        } catch (IOException e) {
            throw UserError.usage("'" + command + "' cannot be run (" + e.getMessage() + ").");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw UserError.usage("Interrupted while '" + command + "' ran.");
        }
    }
}
