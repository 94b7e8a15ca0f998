package io.trivet.benchmark.faults;

import io.trivet.benchmark.faults.FaultTarget.EntryPoint;
import io.trivet.benchmark.faults.FaultTarget.Fault;
import io.trivet.benchmark.tools.Checkout;
import io.trivet.benchmark.tools.ExternalTool;
import io.trivet.local.LocalCli;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Creates faults for a Trivet cluster, from {@code deploy/local} commands. */
record TrivetFaults(AvailabilityOptions options, List<EntryPoint> entryPoints) {
    private static final Map<String, String> REPAIR_COMMANDS = Map.of("pause", "unpause", "kill", "start");
    private static final Map<String, String> ROLES = Map.of("w", "worker", "c", "controller", "pg", "PostgreSQL");
    private static final Duration SHELL_TIMEOUT = Duration.ofMinutes(2);

    Fault fault(String text) {
        List<String> words = List.of(text.strip().split("\\s+"));
        List<String> names = words.subList(1, words.size());
        if (!REPAIR_COMMANDS.containsKey(words.get(0)) || names.isEmpty()) {
            throw UserError.usage("Invalid fault '" + text
                    + "'. Use 'pause' or 'kill' with one or more names, such as 'pause w2' or 'kill w2 pg2'.");
        }
        List<String> repair = new ArrayList<>(List.of(REPAIR_COMMANDS.get(words.get(0))));
        repair.addAll(names);
        Runnable repairAction = words.get(0).equals("kill") ? () -> runScript(repair) : () -> runLocal(repair);
        Set<EntryPoint> offline = entryPoints.stream()
                .filter(entryPoint -> names.contains(entryPoint.name()))
                .collect(Collectors.toUnmodifiableSet());
        return new Fault(text, kind(words), offline, () -> runLocal(words), repairAction);
    }

    /** Turns {@code kill w2 pg2} into {@code kill worker and PostgreSQL}. */
    static String kind(List<String> words) {
        List<String> roles = words.stream()
                .skip(1)
                .map(name -> name.replaceFirst("\\d+$", ""))
                .map(prefix -> ROLES.getOrDefault(prefix, prefix))
                .toList();
        return words.get(0) + " " + String.join(" and ", roles);
    }

    /** Runs in this JVM. Starting another JVM would take CPU time from the cluster just when it handles the fault. */
    private void runLocal(List<String> words) {
        LocalCli.Result result = LocalCli.runCaptured("deploy/local", withData(words));
        if (!result.succeeded()) {
            throw UserError.usage("'deploy/local " + String.join(" ", words) + "' failed: " + result.output());
        }
    }

    /** Only the script starts a node from the same jars, and with the same JVM options, as the rest of the cluster. */
    private void runScript(List<String> words) {
        List<String> command = withData(words);
        command.add(0, Checkout.LOCAL_SCRIPT);
        ExternalTool.run(new Cancellation(), SHELL_TIMEOUT, command);
    }

    private List<String> withData(List<String> words) {
        List<String> arguments = new ArrayList<>(words);
        arguments.addAll(List.of("--data", options.dataDirectory().toString()));
        return arguments;
    }
}
