package io.trivet.cli.admin;

import io.trivet.api.TrivetException;
import io.trivet.backup.RestoreCounts.Fate;
import io.trivet.backup.RestoreJob;
import io.trivet.backup.StoredBackup;
import io.trivet.backup.format.BackupHeader;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.PrintableText;
import io.trivet.cli.terminal.StandardStreams;
import io.trivet.client.TrivetClient;
import io.trivet.teams.Teams;
import io.trivet.teams.TeamsApplier;
import io.trivet.teams.TeamsDiff;
import io.trivet.teams.TeamsEntry;
import io.trivet.teams.TeamsParser;
import io.trivet.teams.UsersSnapshot;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Predicate;

/** Adds the users, quotas and history rules that only a backup has. It never changes or removes any. */
record TeamsRestore(Vertx vertx, TrivetClient client, StandardStreams streams, boolean dryRun) {
    private static final Predicate<TeamsEntry> IS_USER = TeamsEntry.OfUser.class::isInstance;

    void onRequest(StoredBackup backup) {
        if (backup.contents().header().teams().isEmpty()) {
            throw CliFailure.usage(backup.path() + " has no teams, as is usual with a prefix or from Trivet 1.");
        }
        try {
            store(parse(backup).missingIn(Teams.read(client.admin())));
            if (!dryRun) {
                new TeamsApplier(vertx, client.admin()).completeHistoryRules();
            }
        } catch (IllegalArgumentException invalid) {
            throw new CliFailure(CliFailure.NOT_DONE, "Nothing was changed: " + invalid.getMessage());
        }
    }

    /** The keys come first, because a team may be above its quota. */
    void afterKeys(RestoreJob.Result result) {
        BackupHeader header = result.backup().contents().header();
        if (header.teams().isEmpty()) {
            return;
        }
        String command = "trivet restore " + result.backup().path();
        try {
            Teams present = Teams.read(client.admin());
            Teams saved = parse(result.backup());
            Teams missing = saved.missingIn(present);
            if (missing.isEmpty()) {
                return;
            }
            if (!saved.entries().containsAll(present.only(IS_USER.negate()).entries()) || !hasNoOwnKeys(result)) {
                tell("The cluster is in use, so its users, quotas and history rules stay as they are. To see those"
                        + " that only the backup has, run: " + command + " --teams --dry-run");
                return;
            }
            store(missing.only(IS_USER.negate()));
            offerUsers(missing.only(IS_USER), header.users().isPresent(), command);
        } catch (TrivetException | IllegalArgumentException failure) {
            throw new CliFailure(
                    CliFailure.UNKNOWN,
                    "Only the keys are complete. " + failure.getMessage() + "\nTo restore the users, quotas and"
                            + " history rules, run: " + command + " --teams");
        }
    }

    /** After an interrupted restore, a new cluster is no longer empty, but has only keys of the backup. */
    private boolean hasNoOwnKeys(RestoreJob.Result result) {
        String origin = result.backup().contents().header().clusterId();
        long restored = result.counts().of(Fate.UNCHANGED)
                + (dryRun ? 0 : result.counts().of(Fate.CREATED));
        boolean isNew = result.wasEmpty()
                || !client.admin().cluster().await().getString("cluster_id").equals(origin);
        // The count also has the locks and the skipped prefixes, which the restore ignores.
        return isNew && client.count("").await() <= restored;
    }

    /** Anybody who can write to the backup's folder can forge its users, so a person must look at them. */
    private void offerUsers(Teams users, boolean hasTokens, String command) {
        if (users.isEmpty()) {
            return;
        }
        tell("The backup also has these users. Check their rights, because a backup can be forged.");
        new TeamsDiff(Teams.NONE, users, entry -> false).changes().forEach(line -> tell("  " + line));
        boolean asks = !dryRun && !hasTokens && streams.inputIsTerminal() && streams.errorIsTerminal();
        if (asks && streams.ask("Type 'add' to add them: ").equals("add")) {
            store(users);
        } else {
            tell("No user was added. To add them, run: " + command + (hasTokens ? " --users" : " --teams"));
        }
    }

    private void store(Teams entries) {
        TeamsApplier applier = new TeamsApplier(vertx, client.admin());
        // New users come last, so that they do not take precedence for a person in several groups.
        TeamsDiff diff =
                applier.compare(Teams.read(client.admin()).only(IS_USER).plus(entries), entry -> false);
        diff.changes().forEach(this::tell);
        if (!dryRun) {
            applier.apply(diff);
            if (!entries.users().isEmpty()) {
                tell("The backup's tokens are not restored. Issue new ones with 'trivet users token NAME --cluster'.");
            }
        }
    }

    /** Leaves out the users of the nodes' users file, because their tokens would get the backup's rights. */
    private Teams parse(StoredBackup backup) {
        Teams saved = TeamsParser.parseSaved(backup.contents().header().teams().orElseThrow());
        List<TeamsEntry> inFile = UsersSnapshot.read(client.admin()).file().stream()
                .<TeamsEntry>map(TeamsEntry.OfUser::new)
                .toList();
        return saved.missingIn(new Teams(inFile));
    }

    private void tell(String line) {
        streams.tell(PrintableText.line(line));
    }
}
