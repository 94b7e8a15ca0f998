package io.trivet.deploy.tools;

import java.util.Deque;

/** The value of an option, typed behind it or with a sign of equality between. */
public final class CliSupport {
    private CliSupport() {}

    /**
     * @param option as typed, perhaps with its value
     * @param left what was typed after it
     */
    public static String optionValue(String option, String name, Deque<String> left) {
        if (option.length() > name.length()) {
            return atHome(option.substring(name.length() + 1));
        }
        if (left.isEmpty()) {
            throw UserError.usage(name + " needs a value.");
        }
        return left.removeFirst();
    }

    /** As a shell does it where a word begins, but not behind a sign of equality. */
    private static String atHome(String value) {
        return value.startsWith("~/")
                ? System.getenv().getOrDefault("HOME", System.getProperty("user.home")) + value.substring(1)
                : value;
    }
}
