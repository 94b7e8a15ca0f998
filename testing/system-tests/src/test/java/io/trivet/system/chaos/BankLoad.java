package io.trivet.system.chaos;

import static io.trivet.system.check.BankLedger.ACCOUNTS;

import io.trivet.core.data.OperationId;
import io.trivet.fixture.Waits;
import io.trivet.system.check.BankLedger;
import io.trivet.system.check.BankLedger.Transfer;
import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.TestHttpClient.Request;
import io.trivet.system.load.RepeatingClients;
import io.trivet.system.load.RetriedOperation;
import io.trivet.system.load.RetriedOperation.Completion;
import io.trivet.system.load.RetriedOperation.Kind;
import io.trivet.system.load.RetriedOperation.Sender;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Moves money between accounts with transactions, and checks their sum with reading transactions and snapshots. */
final class BankLoad {
    private static final int CLIENTS = 8;
    private static final long TRANSFER_PAUSE_MILLIS = 10;
    /** A read of all accounts can block all transfers while it runs. */
    private static final long READ_PAUSE_MILLIS = 500;

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ClientEventLoop loop;
    private final Sender longTimeout;
    private final Sender shortTimeout;
    private final long pauseMillis;
    private final SplittableRandom random;
    private final BankLedger ledger = new BankLedger();
    private final RepeatingClients clients;
    private final Map<Kind, Integer> transfers = new EnumMap<>(Kind.class);
    private int replays;
    private int reads;
    private int snapshots;
    private int failedReads;

    /** @param replays the confirmed transfers whose response came from a retry */
    record Counts(int transfers, int replays, int unknown, int notDone, int reads, int snapshots, int failedReads) {
        @Override
        public String toString() {
            return "%,d transfers (%d replayed), %d unknown, %d not done; %,d reads and %,d snapshots, %d failed"
                    .formatted(transfers, replays, unknown, notDone, reads, snapshots, failedReads);
        }
    }

    BankLoad(ClientEventLoop loop, Sender longTimeout, Sender shortTimeout, long pauseMillis, SplittableRandom random) {
        this.loop = loop;
        this.longTimeout = longTimeout;
        this.shortTimeout = shortTimeout;
        this.pauseMillis = pauseMillis;
        this.random = random;
        this.clients = new RepeatingClients(loop.vertx(), "the bank's clients", TIMEOUT);
    }

    /** Opens the accounts and starts the clients. */
    void start() {
        await("opening the accounts", () -> addToAll(BankLedger.OPENING_BALANCE));
        loop.run(() -> {
            for (int i = 0; i < CLIENTS; i++) {
                TransferClient client = new TransferClient(i % 2 == 0 ? longTimeout : shortTimeout);
                clients.start(TRANSFER_PAUSE_MILLIS + pauseMillis, client::transfer);
            }
            clients.start(READ_PAUSE_MILLIS + 3 * pauseMillis, this::checkSum);
            clients.start(READ_PAUSE_MILLIS + 3 * pauseMillis, this::checkSnapshot);
        });
    }

    /** Fails if any client has received an invalid response. */
    void check() {
        clients.check();
    }

    Counts counts() {
        return loop.call(() -> new Counts(
                transfers.getOrDefault(Kind.DONE, 0),
                replays,
                transfers.getOrDefault(Kind.UNKNOWN, 0),
                transfers.getOrDefault(Kind.NOT_DONE, 0),
                reads,
                snapshots,
                failedReads));
    }

    void stop() {
        clients.stop();
    }

    /** Compares all counters and balances with the ledger, after {@link #stop}. Returns the accounts' values. */
    Map<String, String> verify() {
        // Successful reads do not prove that writes are available.
        await("writing all accounts", () -> addToAll(0));
        await("listing all accounts", () -> checkSnapshot().map(BankLoad::requireDone));
        List<String> counters = ledger.counters();
        loop.runJobs("reading the counters", TIMEOUT, counters.size(), CLIENTS, i -> verify(counters.get(i)));
        Map<String, Long> balances =
                numbers(await("reading all accounts", () -> read(ACCOUNTS).map(BankLoad::requireDone)));
        ledger.checkFinalBalances(balances);
        Map<String, String> values = new HashMap<>();
        balances.forEach((account, balance) -> values.put(account, balance.toString()));
        return values;
    }

    private Future<?> verify(String counter) {
        return read(List.of(counter)).map(completion -> {
            ledger.checkFinalCounter(counter, numbers(requireDone(completion)).getOrDefault(counter, 0L));
            return completion;
        });
    }

    private Future<?> checkSum() {
        return read(ACCOUNTS).map(completion -> {
            if (completion.kind() == Kind.DONE) {
                BankLedger.checkSum("A read through " + completion.through(), numbers(completion));
                reads++;
            } else {
                failedReads++;
            }
            return completion;
        });
    }

    /**
     * Checks only the sum, because many clients write each account and some outcomes stay unknown. {@code AnswerLoad}
     * checks that a snapshot is current, but with less contention and without crashes.
     */
    private Future<Completion> checkSnapshot() {
        String uri = "/v1/kv?consistency=snapshot&values=true&prefix=" + BankLedger.ACCOUNT_PREFIX;
        Sender through = longTimeout.at(random.nextInt());
        return new RetriedOperation(through, Request.get(uri)).run().map(completion -> {
            if (completion.kind() == Kind.DONE) {
                BankLedger.checkSum("A snapshot through " + completion.through(), numbers(completion));
                snapshots++;
            } else {
                failedReads++;
            }
            return completion;
        });
    }

    private Future<?> addToAll(long amount) {
        return write(longTimeout, ACCOUNTS.stream().map(account -> increment(account, amount)))
                .map(BankLoad::requireDone);
    }

    private Future<Completion> read(List<String> keys) {
        return send(longTimeout, Map.of(), keys.stream().map(key -> JsonObject.of("op", "get", "key", key)));
    }

    private Future<Completion> write(Sender sender, Stream<JsonObject> operations) {
        OperationId id = OperationId.of(System.currentTimeMillis(), random.nextLong(), random.nextLong());
        return send(sender, Map.of(RetriedOperation.IDEMPOTENCY_KEY, id.toString()), operations);
    }

    /** Starts at a random node, so that every fault of a node interrupts transactions. */
    private Future<Completion> send(Sender sender, Map<String, String> headers, Stream<JsonObject> operations) {
        String body =
                JsonObject.of("operations", new JsonArray(operations.toList())).encode();
        Sender through = sender.at(random.nextInt());
        return new RetriedOperation(through, new Request(HttpMethod.POST, "/v1/txn", headers, body)).run();
    }

    private <T> T await(String what, Supplier<Future<T>> action) {
        return Waits.await(what, TIMEOUT, loop.submit(action));
    }

    private static JsonObject increment(String key, long by) {
        return JsonObject.of("op", "increment", "key", key, "by", by);
    }

    private static Completion requireDone(Completion completion) {
        if (completion.kind() != Kind.DONE) {
            throw new GuaranteeViolation("A transaction of the bank failed without a fault: %s", completion);
        }
        return completion;
    }

    /** Leaves out the results of absent counters. {@link BankLedger#checkSum} notices an account that is left out. */
    private static Map<String, Long> numbers(Completion completion) {
        Map<String, Long> numbers = new HashMap<>();
        JsonObject json = new JsonObject(completion.answer().content());
        json.getJsonArray("results", json.getJsonArray("keys")).stream()
                .map(JsonObject.class::cast)
                .filter(result -> result.containsKey("value"))
                .forEach(result -> numbers.put(
                        result.getString("key"),
                        Long.valueOf(result.getJsonObject("value").getString("text"))));
        return numbers;
    }

    /** Sends one transfer at a time. */
    private final class TransferClient {
        private final Sender sender;
        private String counter = ledger.newCounter();

        TransferClient(Sender sender) {
            this.sender = sender;
        }

        Future<?> transfer() {
            Transfer transfer = Transfer.random(random, counter);
            Stream<JsonObject> operations = Stream.of(
                    increment(counter, 1),
                    increment(transfer.from(), -transfer.amount()),
                    increment(transfer.to(), transfer.amount()));
            return write(sender, operations).map(completion -> record(transfer, completion));
        }

        private int record(Transfer transfer, Completion completion) {
            switch (completion.kind()) {
                case DONE -> {
                    JsonObject response = new JsonObject(completion.answer().content());
                    JsonObject count = response.getJsonArray("results").getJsonObject(0);
                    ledger.confirmed(transfer, Optional.ofNullable(count.getLong("counter")));
                    if (response.getBoolean("replayed")) {
                        replays++;
                    } else if (!count.containsKey("counter")) {
                        throw new GuaranteeViolation(
                                "%s has no result, although it is not a replay: %s", transfer, completion);
                    }
                }
                case UNKNOWN -> {
                    ledger.unknown(transfer);
                    counter = ledger.newCounter();
                }
                case NOT_DONE -> {
                    // The counter's next value shows it if this transfer happened all the same.
                }
                case DECLINED -> throw new GuaranteeViolation("%s was declined: %s", transfer, completion);
            }
            return transfers.merge(completion.kind(), 1, Integer::sum);
        }
    }
}
