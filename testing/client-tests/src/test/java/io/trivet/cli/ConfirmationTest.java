package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.cli.terminal.Confirmation;
import io.trivet.cli.terminal.StandardStreams;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Fails for a command that is neither harmless nor held to the rule of {@link Confirmation}. */
class ConfirmationTest {
    /** Each line gives the reason why its commands need no confirmation. */
    private static final String HARMLESS = """
            they only read: get, list, count, export, watch, locks, status, doctor, top, usage, whoami, teams, report
            they only read: workers, upgrade, sites, quota list, users list, certs list, backup verify, backup inspect
            they only read: completion, help, local status, local logs
            they only group other commands: quota, users, certs, local
            the arguments name each key that changes: put, increment, txn, lock, local psql
            the arguments name the one token: users token, users revoke, login, logout
            they keep all data: drain, undrain, rebalance, leave, upgrade finalize, quota set, quota remove, server
            they keep all data: local up, local down, local add, local start, local kill, local pause, local unpause
            they keep all data: local cut, local reconnect
            it keeps all data, and the operators of all sites must apply the same plan: sites apply
            it must run unattended, and --keep deletes only after a complete backup: backup
            they write files that nodes get only when you copy them: init, certs create, certs renew, certs replace-ca
            """;

    /** These would destroy the cluster of ConfirmationIT, so the tests of each command check its question. */
    private static final String RISKY_ELSEWHERE =
            "remove, recover, scrub, refill, sites leave, local remove, local replace";

    @Test
    void everyCommandIsHarmlessOrHasTheConfirmation() {
        StandardStreams none = new StandardStreams(
                InputStream.nullInputStream(),
                OutputStream.nullOutputStream(),
                OutputStream.nullOutputStream(),
                "",
                true);
        Map<String, CommandLine> top =
                new TreeMap<>(new TrivetCli(none).allCommands().getSubcommands());
        ServiceLoader.load(CompletionProvider.class).forEach(provider -> top.putAll(provider.parsers()));
        Set<String> with = new TreeSet<>();
        Set<String> without = new TreeSet<>();
        top.forEach((name, command) -> sort(name, command, with, without));

        assertEquals(
                names(HARMLESS.replaceAll("(?m)^.*: ", "")),
                without,
                "Give the command a Confirmation, or say why it is harmless.");
        with.removeIf(name -> ConfirmationIT.RISKY.lines().anyMatch(row -> row.startsWith(name + " ")));
        assertEquals(names(RISKY_ELSEWHERE), with, "Add a row for the command to ConfirmationIT.");
    }

    private static void sort(String name, CommandLine command, Set<String> with, Set<String> without) {
        boolean confirms = command.getMixins().values().stream().anyMatch(Confirmation.class::isInstance);
        (confirms ? with : without).add(name);
        command.getSubcommands().forEach((word, child) -> sort(name + " " + word, child, with, without));
    }

    private static Set<String> names(String list) {
        return Stream.of(list.split(", |\n")).collect(Collectors.toCollection(TreeSet::new));
    }
}
