package io.trivet.cli.admin;

import io.trivet.api.impl.SizeText;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.AlignedTable;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.PrintableText;
import io.trivet.cli.terminal.StandardStreams;
import io.vertx.core.json.JsonObject;
import java.util.function.LongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code trivet quota}. */
@Command(
        description = "Limits the bytes and the keys of a prefix, and shows their use.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {QuotaCommand.SetQuota.class, QuotaCommand.ListQuotas.class, QuotaCommand.RemoveQuota.class},
        footerHeading = "%nExamples:%n",
        footer = {"  trivet quota set shop/ --size 1GiB --keys 100000", "  trivet quota list"})
public final class QuotaCommand {
    @Command(
            name = "set",
            description = {"Sets the quota of a prefix.", "It replaces both limits, so give all that you want."},
            footer = "  trivet quota set shop/ --size 1GiB --keys 100000")
    static final class SetQuota extends ClientCommand {
        @Parameters(paramLabel = "PREFIX", description = "The start of the keys, such as shop/.")
        private String prefix;

        @Option(names = "--size", paramLabel = "SIZE", description = "Limits keys, values and histories, as in 1GiB.")
        private String size;

        @Option(names = "--keys", paramLabel = "N", description = "Limits the number of keys.")
        private Long keys;

        @Override
        protected int run() {
            Long bytes = size == null ? null : SizeText.parse(size);
            if (bytes == null && keys == null || bytes != null && bytes < 1 || keys != null && keys < 1) {
                throw CliFailure.usage("Give --size, --keys or both, each above 0. Nothing was changed.");
            }
            String limits = SizeText.quotaLimits(bytes == null ? 0 : bytes, keys == null ? 0 : keys);
            return done(
                    client.admin().setQuota(prefix, bytes, keys).await(),
                    "The quota of '" + prefix + "' now allows " + limits + ".");
        }
    }

    @Command(
            name = "list",
            description = "Shows each quota with its use and its limits.",
            footer = "  trivet quota list")
    static final class ListQuotas extends ClientCommand {
        @Override
        protected int run() {
            JsonObject all = client.admin().quotas().await();
            return printResult(all, () -> print(all, streams));
        }
    }

    @Command(name = "remove", description = "Removes a quota. The keys stay.", footer = "  trivet quota remove shop/")
    static final class RemoveQuota extends ClientCommand {
        @Parameters(paramLabel = "PREFIX", description = "A prefix from 'trivet quota list'.")
        private String prefix;

        @Override
        protected int run() {
            JsonObject before = client.admin().quotas().await();
            JsonObject result = client.admin().removeQuota(prefix).await();
            StatusCommands.requirePrefix(before, "quotas", prefix, "trivet quota list");
            return done(result, "The prefix '" + prefix + "' has no quota now.");
        }
    }

    static void print(JsonObject all, StandardStreams streams) {
        if (all.getJsonArray("quotas").isEmpty()) {
            streams.printFields("No quota applies to your keys.");
            return;
        }
        AlignedTable table = new AlignedTable().row("PREFIX", "SIZE", "KEYS", "AWAITING PURGE", "USED", "STATE");
        StatusCommands.objects(all, "quotas")
                .forEach(quota -> table.row(
                        quota.getString("prefix"),
                        useAndLimit(quota, "bytes", SizeText::format),
                        useAndLimit(quota, "keys", PrintableText::count),
                        useAndLimit(quota, "deleted_bytes", SizeText::format) + " in "
                                + useAndLimit(quota, "deleted_keys", PrintableText::count)
                                + (quota.getLong("deleted_keys", 0L) == 1 ? " key" : " keys"),
                        quota.containsKey("used_percent") ? quota.getLong("used_percent") + " %" : "?",
                        quota.getString("state")));
        table.print(streams);
    }

    private static String useAndLimit(JsonObject quota, String field, LongFunction<String> format) {
        String use = quota.containsKey(field) ? format.apply(quota.getLong(field)) : "?";
        return quota.containsKey("max_" + field) ? use + " of " + format.apply(quota.getLong("max_" + field)) : use;
    }
}
