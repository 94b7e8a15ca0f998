package io.trivet.cli.admin;

import static io.trivet.cli.terminal.PrintableText.count;

import io.trivet.api.impl.SizeText;
import io.trivet.backup.BackupException;
import io.trivet.backup.ProgressListener;
import io.trivet.backup.StoredBackup;
import io.trivet.backup.format.BackupContents;
import io.trivet.backup.format.BackupHeader;
import io.trivet.cli.terminal.AlignedTable;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.MoveProgressBar;
import io.trivet.cli.terminal.PrintableText;
import io.trivet.cli.terminal.StandardStreams;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Shows the progress and the results of the commands for backups. */
final class BackupOutput implements ProgressListener {
    private static final long TERMINAL_INTERVAL_MILLIS = 100;
    private static final long LOG_INTERVAL_MILLIS = 5_000;
    private static final long ESTIMATE_AFTER_MILLIS = 2_000;
    private static final int BAR_STEPS = 1_000;

    private final StandardStreams streams;
    private final MoveProgressBar line;
    private String step = "";
    private long stepStartedAt;
    private long shownAt;

    private BackupOutput(StandardStreams streams) {
        this.streams = streams;
        line = new MoveProgressBar("", streams.errorWriter(), streams.errorIsTerminal());
    }

    /** Runs a job with a progress line, and gives its failure an exit code. */
    static <T> T run(StandardStreams streams, Function<ProgressListener, T> job) {
        BackupOutput output = new BackupOutput(streams);
        try {
            return job.apply(output);
        } catch (BackupException failure) {
            throw withExitCode(failure);
        } finally {
            output.line.close();
        }
    }

    static CliFailure withExitCode(BackupException failure) {
        int code = switch (failure.kind()) {
            case STORAGE, DAMAGED -> CliFailure.LOCAL;
            case CLUSTER -> CliFailure.NOT_DONE;
            case NO_KEYS -> CliFailure.NOT_FOUND;
            case CONFLICT -> CliFailure.CONDITION_FAILED;
            case INCOMPLETE -> CliFailure.UNKNOWN;
        };
        return new CliFailure(code, PrintableText.line(failure.getMessage()));
    }

    @Override
    public void update(String currentStep, long done, long total, String unit) {
        long now = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        boolean terminal = streams.errorIsTerminal();
        if (!currentStep.equals(step)) {
            step = currentStep;
            stepStartedAt = now;
        } else if (now - shownAt < (terminal ? TERMINAL_INTERVAL_MILLIS : LOG_INTERVAL_MILLIS)) {
            return;
        }
        shownAt = now;
        long elapsed = now - stepStartedAt;
        String bar =
                " " + MoveProgressBar.draw((int) (BAR_STEPS * Math.min(done, total) / Math.max(total, 1)), BAR_STEPS);
        String estimate = done == 0 || done >= total || elapsed < ESTIMATE_AFTER_MILLIS
                ? ""
                : ", about " + count(1 + elapsed * (total - done) / done / 1_000) + " s left";
        String amount = count(done) + " of " + count(total) + " " + unit;
        // A short step would leave only its first line behind, and "0 of 4" would look like a failure.
        line.show(step + (done == 0 ? " ..." : (terminal ? bar : ":") + " " + amount + estimate));
    }

    @Override
    public void note(String message) {
        line.close();
        streams.tell(PrintableText.line(message));
        step = "";
    }

    static JsonObject json(StoredBackup backup) {
        BackupContents contents = backup.contents();
        return JsonObject.of("file", backup.path())
                .mergeIn(contents.header().toJson())
                .put("keys", contents.keys())
                .put("value_bytes", contents.valueBytes())
                .put("file_bytes", backup.fileBytes());
    }

    static void describe(StoredBackup backup, boolean json, StandardStreams streams) {
        if (json) {
            streams.printJson(json(backup));
            return;
        }
        BackupContents contents = backup.contents();
        BackupHeader header = contents.header();
        String values = SizeText.format(contents.valueBytes()) + " of values";
        new AlignedTable()
                .row("File", backup.path())
                .row("Moment", header.moment())
                .row("Prefix", header.prefix().isEmpty() ? "none: all keys" : header.prefix())
                .row("Keys", count(contents.keys()))
                .row("Size", SizeText.format(backup.fileBytes()) + ", for " + values)
                .row("Teams", header.teams().isPresent() ? "users, quotas and history rules" : "not included")
                .row("Tokens", header.users().isPresent() ? "included as hashes" : "not included")
                .row("Cluster id", header.clusterId())
                .row("Release", header.release())
                .print(streams);
    }
}
