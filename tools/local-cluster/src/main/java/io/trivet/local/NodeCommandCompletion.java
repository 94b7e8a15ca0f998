package io.trivet.local;

import io.trivet.cli.CompletionProvider;
import io.trivet.refill.RefillCommand;
import io.trivet.server.NodeMain;
import java.util.Map;
import picocli.CommandLine;

/** Lets the shell complete the commands that have their own main classes. */
public final class NodeCommandCompletion implements CompletionProvider {
    @Override
    public Map<String, CommandLine> parsers() {
        return Map.of(
                "server", new CommandLine(new NodeMain()),
                "refill", new CommandLine(new RefillCommand()),
                "local", LocalCommandLine.forCompletion());
    }
}
