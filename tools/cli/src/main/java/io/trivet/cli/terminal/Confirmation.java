package io.trivet.cli.terminal;

import java.util.function.Supplier;
import picocli.CommandLine.Option;

/**
 * The one rule for every command that can lose data, end tokens or grant rights: it shows its plan, asks on a terminal,
 * and needs {@code --yes} elsewhere. {@code ConfirmationTest} lists the commands that follow it.
 */
public final class Confirmation {
    @Option(names = "--dry-run", description = "Only shows the plan, and changes nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Carries out the plan without asking. A script needs this.")
    private boolean yes;

    public boolean isDryRun() {
        return dryRun;
    }

    /**
     * Takes the option {@code --confirm} as a yes that holds for only one cluster.
     *
     * @param given null if the option is absent
     */
    public void acceptIfNamed(String given, String reachedCluster) {
        if (given != null && !given.equals(reachedCluster)) {
            throw refusal("--confirm does not name this cluster. Nothing was changed. Check the URL.");
        }
        yes |= given != null;
    }

    /**
     * Returns only if the command may carry out its plan, so a dry run ends here.
     *
     * @param word what a person must type
     * @param planner runs again after a question, because the cluster may have changed while the person was reading
     */
    public void require(StandardStreams streams, String word, Supplier<CommandPlan> planner) {
        CommandPlan plan = planner.get();
        if (plan.isRisky() || dryRun) {
            plan.lines().forEach(line -> streams.tell(PrintableText.line(line)));
        }
        if (dryRun) {
            throw new CliFailure(CliFailure.DRY_RUN, "This was a dry run. Nothing was changed.");
        } else if (yes || !plan.isRisky()) {
            return;
        } else if (!streams.inputIsTerminal() || !streams.errorIsTerminal()) {
            throw refusal("Nothing was changed. To carry out this plan, add --yes.");
        } else if (!streams.ask("Type '" + word + "' to go on: ").equals(word)) {
            throw refusal("Cancelled. Nothing was changed.");
        } else if (!planner.get().equals(plan)) {
            throw refusal("The cluster differs now from what this plan showed. Nothing was changed by this command."
                    + " Run it again to see the new plan.");
        }
    }

    private static CliFailure refusal(String message) {
        return new CliFailure(CliFailure.NOT_DONE, message);
    }
}
