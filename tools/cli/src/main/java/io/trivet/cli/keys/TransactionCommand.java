package io.trivet.cli.keys;

import static io.trivet.api.impl.TransactionLimit.MAX_KEYS;

import io.trivet.api.ConditionFailedException;
import io.trivet.api.TransactionResult;
import io.trivet.api.WriteOptions;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.keys.TransactionScript.Step;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.EntryFormat;
import io.trivet.cli.terminal.PrintableText;
import io.trivet.client.Transaction;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs one transaction, and prints the results in the order of its operations. */
@Command(
        description = {
            "Checks, reads and writes several keys, all or nothing.",
            "Conditions and gets see the state before the writes. Each get and increment",
            "prints its key, a tab and the value. An absent key prints only the key.",
            "%nConditions (if one fails, nothing changes, and the exit code is 4):",
            "  if-absent KEY",
            "  if-present KEY",
            "  if-match KEY ETAG",
            "  if-version KEY VERSION   0 means that the key is absent.",
            "  if-held LEASE            \"$TRIVET_LEASE\" of 'trivet lock', or",
            "                           locks/NAME:ID:FENCING_NUMBER.",
            "%nOperations (one get and one write for each key):",
            "  get KEY",
            "  put KEY VALUE [ttl TIME] [content-type TYPE]",
            "  delete KEY",
            "  increment KEY AMOUNT [ttl TIME] [min N] [max N]",
            "%nExit code 9 means that the writes were done, but a retry has lost the values",
            "of the gets. Do not run the transaction again."
        },
        footer = {
            "  trivet txn if-absent order/7 put order/7 paid increment stock -1 min 0",
            "  trivet txn get account/ann get account/bob -o json",
            "  trivet lock job -- sh -c 'trivet txn if-held \"$TRIVET_LEASE\" put job done'",
            "  trivet txn -- put flags --verbose delete draft"
        })
public final class TransactionCommand extends ClientCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "STEP",
            description = "Conditions and operations on up to " + MAX_KEYS + " keys.")
    private List<String> words;

    @Option(
            names = "--idempotency-key",
            paramLabel = "UUID",
            description = "Repeats a transaction whose outcome was unknown.")
    private UUID idempotencyKey;

    @Override
    protected int run() {
        Transaction transaction = client.transaction();
        TransactionScript script = new TransactionScript(words, transaction);
        TransactionResult result = commit(transaction, script.conditions());
        // A script would take a missing value for an absent key.
        if (result.replayed()
                && script.operations().stream().anyMatch(step -> step.name().equals("get"))) {
            throw new CliFailure(
                    CliFailure.VALUES_LOST,
                    "The transaction was done, but a retry has lost the values of its gets. Do not run it again."
                            + " Read the keys instead.");
        }
        for (Step operation : script.operations()) {
            if (shared.json()) {
                streams.printJson(JsonObject.of("op", operation.name(), "key", operation.key())
                        .mergeIn(json(operation, result)));
            } else {
                printText(operation, result);
            }
        }
        streams.tellPerson("The transaction was done.");
        return 0;
    }

    private TransactionResult commit(Transaction transaction, List<Step> conditions) {
        try {
            return transaction
                    .commit(new WriteOptions().setIdempotencyKey(idempotencyKey))
                    .await();
        } catch (ConditionFailedException failure) {
            Step failed = conditions.get(failure.condition().orElseThrow().index());
            throw new CliFailure(
                    CliFailure.CONDITION_FAILED,
                    "The condition '" + failed.name() + " " + PrintableText.line(failed.key())
                            + "' has failed. Nothing was changed.");
        }
    }

    private void printText(Step operation, TransactionResult result) {
        String key = operation.key();
        if (operation.name().equals("get")) {
            result.get(key)
                    .ifPresentOrElse(
                            entry -> streams.printFields(key, EntryFormat.text(entry)), () -> streams.printFields(key));
        } else if (operation.name().equals("increment")) {
            streams.printFields(key, result.hasWriteResult(key) ? Long.toString(result.sum(key)) : "unknown");
        }
    }

    private static JsonObject json(Step operation, TransactionResult result) {
        String key = operation.key();
        if (operation.name().equals("get")) {
            return result.get(key).map(EntryFormat::json).orElse(JsonObject.of("absent", true));
        }
        if (!result.hasWriteResult(key)) {
            return JsonObject.of("unknown", true);
        }
        return switch (operation.name()) {
            case "put" -> EntryFormat.json(key, result.written(key));
            case "increment" -> JsonObject.of("value", result.sum(key));
            default -> JsonObject.of("deleted", result.deleted(key));
        };
    }
}
