package io.trivet.cli.connection;

import io.trivet.api.TrivetException;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.CommandPlan;
import io.trivet.cli.terminal.Confirmation;
import io.trivet.cli.terminal.PrintableText;
import io.trivet.cli.terminal.StandardStreams;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** A command that calls a cluster. It has a client for as long as it runs. */
@Command(
        footerHeading = "%nExamples:%n",
        parameterListHeading = "%n",
        optionListHeading = "%nOptions:%n",
        sortOptions = false,
        abbreviateSynopsis = true)
public abstract class ClientCommand {
    @Mixin
    public ClusterOptions shared;

    protected StandardStreams streams;
    protected TrivetClientOptions options;
    protected Vertx vertx;
    protected TrivetClient client;

    /** Returns the exit code, or throws a {@link CliFailure} or a failure of the client. */
    protected abstract int run();

    protected TrivetClientOptions clientOptions(Map<String, String> environment) {
        return shared.toClientOptions(environment, streams);
    }

    public final int execute(CliRuntime runtime, Map<String, String> environment, StandardStreams streams) {
        this.streams = streams;
        options = clientOptions(environment);
        vertx = runtime.vertx();
        client = TrivetClient.create(vertx, options);
        try {
            return run();
        } catch (TrivetException failure) {
            throw failure.status() == 401
                    ? failure.withMessage(failure.getMessage() + shared.emergencyAdvice())
                    : failure;
        } finally {
            client.close().await();
        }
    }

    /** Prints the result in the format that the user has chosen, and returns the exit code 0. */
    protected final int printResult(JsonObject json, Runnable printText) {
        if (shared.json()) {
            streams.printJson(json);
        } else {
            printText.run();
        }
        return 0;
    }

    /** Reports a change. Without JSON, a script gets only the exit code. */
    protected final int done(JsonObject result, String message) {
        return printResult(result, () -> streams.tellPerson(PrintableText.line(message)));
    }

    /** Ends the command unless it may go on. The plan also names the cluster, because it may be the wrong one. */
    protected final void confirm(Confirmation confirmation, String word, Supplier<CommandPlan> planner) {
        String cluster = "The cluster is at " + String.join(",", options.getAddresses()) + ".";
        confirmation.require(streams, word, () -> planner.get().and(Stream.of(cluster)));
    }
}
