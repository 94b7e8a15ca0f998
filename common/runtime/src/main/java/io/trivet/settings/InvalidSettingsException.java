package io.trivet.settings;

import java.util.List;

/** Prevents a node from starting, and lists every problem with its settings. */
public final class InvalidSettingsException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient List<String> problems;

    public InvalidSettingsException(List<String> problems) {
        // The launcher prints this exception, and a stack trace would bury the message.
        super(String.join(System.lineSeparator(), problems), null, true, false);
        this.problems = List.copyOf(problems);
    }

    public List<String> problems() {
        return problems;
    }
}
