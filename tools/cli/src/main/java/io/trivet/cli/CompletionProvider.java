package io.trivet.cli;

import java.util.Map;
import picocli.CommandLine;

/** Describes commands for the completion script. It is a service, because this module cannot depend on theirs. */
public interface CompletionProvider {
    /** Returns the parser of each command, by the command's name. */
    Map<String, CommandLine> parsers();
}
