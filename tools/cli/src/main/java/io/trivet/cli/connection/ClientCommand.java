package io.trivet.cli.connection;

import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.PrintableText;
import io.trivet.cli.terminal.StandardStreams;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Map;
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
        return shared.toClientOptions(environment);
    }

    public final int execute(CliRuntime runtime, Map<String, String> environment, StandardStreams streams) {
        options = clientOptions(environment);
        this.streams = streams;
        vertx = runtime.vertx();
        client = TrivetClient.create(vertx, options);
        try {
            return run();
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

    /**
     * Guards a command that can lose data. Without {@code --confirm}, a person must read the risk and type the word.
     *
     * @param given the argument of {@code --confirm}, or null
     * @param expected the id or name of the cluster that the command has reached
     */
    protected final void confirm(String word, String given, String expected, String risk) {
        if (given == null) {
            streams.tell(risk);
            if (!streams.inputIsTerminal()) {
                throw new CliFailure(CliFailure.NOT_DONE, "Nothing was changed. To go on, add: --confirm " + expected);
            }
            askToType(word);
        } else if (!given.equals(expected)) {
            throw new CliFailure(
                    CliFailure.NOT_DONE, "--confirm does not name this cluster. Nothing was changed. Check the URL.");
        }
    }

    /** Cancels the command unless the person types the word. */
    protected final void askToType(String word) {
        if (!streams.ask("Type '" + word + "' to go on: ").equals(word)) {
            throw new CliFailure(CliFailure.NOT_DONE, "Cancelled. Nothing was changed.");
        }
    }
}
