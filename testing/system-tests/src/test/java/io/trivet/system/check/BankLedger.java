package io.trivet.system.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Records what the clients of the bank were told, and derives the exact balances from it. Each transfer also increments
 * a counter of its client. A client takes a new counter after an unknown outcome, so the old counter shows in the end
 * whether that transfer happened.
 */
public final class BankLedger {
    public static final String ACCOUNT_PREFIX = "bank/account/";
    public static final List<String> ACCOUNTS =
            IntStream.range(0, 100).mapToObj(i -> ACCOUNT_PREFIX + i).toList();
    public static final long OPENING_BALANCE = 1_000_000;

    /** The amounts vary, so that two errors do not cancel out. */
    private static final int MAX_AMOUNT = 1_000;

    private final Map<String, Long> balances = new TreeMap<>();
    private final Map<String, Long> counters = new TreeMap<>();
    private final Map<String, Transfer> unknown = new HashMap<>();

    public record Transfer(String from, String to, long amount, String counter) {
        public static Transfer random(SplittableRandom random, String counter) {
            int from = random.nextInt(ACCOUNTS.size());
            int to = (from + random.nextInt(1, ACCOUNTS.size())) % ACCOUNTS.size();
            return new Transfer(ACCOUNTS.get(from), ACCOUNTS.get(to), 1 + random.nextInt(MAX_AMOUNT), counter);
        }
    }

    public BankLedger() {
        ACCOUNTS.forEach(account -> balances.put(account, OPENING_BALANCE));
    }

    /** Returns a key that sorts after the accounts, so that a contended account decides each transfer. */
    public String newCounter() {
        String counter = "bank/counter/" + counters.size();
        counters.put(counter, 0L);
        return counter;
    }

    public List<String> counters() {
        return List.copyOf(counters.keySet());
    }

    /** @param count the counter's new value, which the response to a retry may lack */
    public void confirmed(Transfer transfer, Optional<Long> count) {
        apply(transfer);
        count.ifPresent(found -> checkCounter(transfer.counter, found));
    }

    public void unknown(Transfer transfer) {
        unknown.put(transfer.counter, transfer);
    }

    private void apply(Transfer transfer) {
        balances.merge(transfer.from, -transfer.amount, Long::sum);
        balances.merge(transfer.to, transfer.amount, Long::sum);
        counters.merge(transfer.counter, 1L, Long::sum);
    }

    private void checkCounter(String counter, long found) {
        long expected = counters.get(counter);
        if (found != expected) {
            throw new GuaranteeViolation(
                    "Key %s counts %d transfers instead of %d. A transfer %s.",
                    counter, found, expected, found < expected ? "was lost" : "happened twice, or despite its failure");
        }
    }

    /** Call this for each counter once no transfer is running, and before {@link #checkFinalBalances}. */
    public void checkFinalCounter(String counter, long found) {
        Transfer open = unknown.remove(counter);
        if (open != null && found == counters.get(counter) + 1) {
            apply(open);
        }
        checkCounter(counter, found);
    }

    public void checkFinalBalances(Map<String, Long> found) {
        List<String> wrong = ACCOUNTS.stream()
                .filter(account -> !balances.get(account).equals(found.get(account)))
                .map(account -> "%s is %d instead of %d".formatted(account, found.get(account), balances.get(account)))
                .toList();
        if (!wrong.isEmpty()) {
            throw new GuaranteeViolation("The final balances differ from the transfers: %s.", wrong);
        }
    }

    /** Checks the balances of one moment. */
    public static void checkSum(String source, Map<String, Long> found) {
        long sum = found.values().stream().mapToLong(Long::longValue).sum();
        long expected = ACCOUNTS.size() * OPENING_BALANCE;
        if (found.size() != ACCOUNTS.size() || sum != expected) {
            throw new GuaranteeViolation(
                    "%s shows %d in %d accounts instead of %d in %d: %s",
                    source, sum, found.size(), expected, ACCOUNTS.size(), new TreeMap<>(found));
        }
    }
}
