package io.trivet.cli;

import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Help;

/** Lists the commands of {@code trivet} under headings. A command that no group names appears under "Other". */
final class CommandGroups {
    private final Help help;
    private final Map<String, Help> unlisted;

    CommandGroups(Help help) {
        this.help = help;
        this.unlisted = new LinkedHashMap<>(help.subcommands());
    }

    String render() {
        return group("Use keys and locks", "get put delete increment txn list count export import watch lock locks")
                + group("Sign in", "login logout")
                + group("Inspect a cluster", "status doctor top usage scrub report workers whoami")
                + group("Change a cluster", "drain undrain remove rebalance recover refill leave upgrade sites")
                + group("Share a cluster", "apply teams quota")
                + group("Back up and undo", "backup restore history undo")
                + group("Set up and run nodes", "server local init users certs")
                + "%nOther:%n%s".formatted(help.commandList(unlisted));
    }

    private String group(String heading, String names) {
        Map<String, Help> commands = new LinkedHashMap<>();
        for (String name : names.split(" ")) {
            commands.put(name, unlisted.remove(name));
        }
        return "%n%s:%n%s".formatted(heading, help.commandList(commands));
    }
}
