package io.trivet.api.impl;

/** Prints a number with its noun, for the messages of the server and the command line. */
public final class Plurals {
    private Plurals() {}

    /** Returns a text such as "1 key" or "2 keys". */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
