package io.trivet.cli.admin;

import io.trivet.api.TrivetException;
import io.trivet.auth.ClusterUsers;
import io.trivet.auth.UsersJson;
import io.trivet.backup.RestoreCounts.Fate;
import io.trivet.backup.RestoreJob;
import io.trivet.backup.StoredBackup;
import io.trivet.backup.format.BackupHeader;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.CommandPlan;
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
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Restores users, quotas and history rules. Anybody who can write to a backup's folder can forge them, so a person sees
 * exactly the users that will be stored.
 *
 * @param confirm returns only if the plan may be carried out
 */
record TeamsRestore(
        Vertx vertx, TrivetClient client, StandardStreams streams, Consumer<Supplier<CommandPlan>> confirm) {
    private static final Predicate<TeamsEntry> IS_USER = TeamsEntry.OfUser.class::isInstance;
    private static final String FORGERY = "Check every line, because a backup can be forged.";

    /** Adds what only the backup has, and neither changes nor removes anything. */
    void onRequest(StoredBackup backup) {
        if (backup.contents().header().teams().isEmpty()) {
            throw CliFailure.usage(backup.path() + " has no teams, as is usual with a prefix or from Trivet 1.");
        }
        try {
            store(parse(backup), true);
            new TeamsApplier(vertx, client.admin()).completeHistoryRules();
        } catch (IllegalArgumentException invalid) {
            throw new CliFailure(CliFailure.NOT_DONE, "Nothing was changed: " + invalid.getMessage());
        }
    }

    /** Replaces all users of the cluster, with their tokens. */
    void replaceUsers(StoredBackup backup, boolean overwrite) {
        ClusterUsers saved = backup.contents()
                .header()
                .users()
                .map(json -> UsersJson.parseCluster(json.encode()))
                .orElseThrow(() -> CliFailure.usage(
                        backup.path() + " was saved without --users, so it has no tokens. Nothing was changed."
                                + " To restore the users without tokens, use --teams."));
        UsersSnapshot now = UsersSnapshot.of(client.admin().users().await());
        boolean differs = !saved.equals(now.cluster());
        if (now.version() > 0 && differs && !overwrite) {
            throw new CliFailure(
                    CliFailure.CONDITION_FAILED,
                    "The cluster has other users. Nothing was changed. '--existing overwrite' replaces them,"
                            + " which can bring back removed users and revoked tokens.");
        }
        confirm.accept(() -> new CommandPlan(differs, now.describeReplacement(saved)).and(Stream.of(FORGERY)));
        // The version makes the cluster refuse this if somebody has changed the users since the plan.
        client.admin().replaceUsers(UsersJson.toJson(saved), now.version()).await();
    }

    /** The keys come first, because a team may be above its quota. This never adds a user. */
    void afterKeys(RestoreJob.Result result, boolean dryRun) {
        BackupHeader header = result.backup().contents().header();
        // Only a forged backup has both, and an empty prefix would then pass for an empty cluster.
        if (header.teams().isEmpty() || !header.prefix().isEmpty()) {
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
            if (!saved.entries().containsAll(present.only(IS_USER.negate()).entries()) || hasOwnKeys(result, dryRun)) {
                tell("The cluster is in use, so its users, quotas and history rules stay as they are. To see those"
                        + " that only the backup has, run: " + command + " --teams --dry-run");
                return;
            }
            if (!missing.users().isEmpty()) {
                tell("This adds none of the backup's users. To see and add them, run: " + command
                        + (header.users().isPresent() ? " --users" : " --teams"));
            }
            // After an interrupted restore, nothing tells a new cluster from one that is in use and idle.
            store(missing.only(IS_USER.negate()), !result.wasEmpty());
        } catch (TrivetException | IllegalArgumentException | CliFailure failure) {
            if (dryRun) {
                throw failure;
            }
            throw new CliFailure(
                    CliFailure.UNKNOWN,
                    failure.getMessage().replace("Nothing was changed", "No quota or history rule was added")
                            + "\nOnly the keys are complete. For the rest, run: " + command + " --teams");
        }
    }

    /** The cluster's id in a backup may be forged, so it can only show that the cluster is in use. */
    private boolean hasOwnKeys(RestoreJob.Result result, boolean dryRun) {
        String origin = result.backup().contents().header().clusterId();
        long restored = result.counts().of(Fate.UNCHANGED)
                + (dryRun ? 0 : result.counts().of(Fate.CREATED));
        boolean isOrigin = client.admin().status().await().id().equals(origin);
        // The count also has the locks and the skipped prefixes, which the restore ignores.
        return isOrigin && !result.wasEmpty() || client.count("").await() > restored;
    }

    private void store(Teams saved, boolean ask) {
        TeamsApplier applier = new TeamsApplier(vertx, client.admin());
        Supplier<TeamsDiff> compare = () -> {
            Teams present = Teams.read(client.admin());
            // New users come last, so that they do not take precedence for a person in several groups.
            return applier.compare(present.only(IS_USER).plus(saved.missingIn(present)), entry -> false);
        };
        TeamsDiff diff = compare.get();
        List<String> changes = diff.changes();
        Iterator<TeamsDiff> plans = Stream.iterate(diff, shown -> compare.get()).iterator();
        confirm.accept(
                () -> new CommandPlan(ask && !changes.isEmpty(), plans.next().changes()).and(Stream.of(FORGERY)));
        applier.apply(diff);
        if (!ask) {
            changes.forEach(this::tell);
        } else if (!diff.stored().users().isEmpty()) {
            tell("The backup's tokens are not restored. Issue new ones with 'trivet users token NAME --cluster'.");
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
