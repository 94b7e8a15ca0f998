package io.trivet.simulation.workload;

import io.trivet.core.data.Author;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Row;
import io.trivet.core.data.WriteReply;
import io.trivet.core.history.HistoryEntry;
import io.trivet.core.history.HistoryRule;
import io.trivet.core.history.VersionList;
import io.trivet.core.transaction.TransactionRequest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares the history in each chosen row with the writes that have taken effect. It learns those from the replies
 * that rows record, which are computed apart from the history.
 */
public final class VersionCheck {
    /** No version reaches this age in a run, whatever the clocks do. */
    public static final long ENDLESS_MILLIS = Duration.ofDays(365).toMillis();

    private static final HistoryRule SHOW_ALL =
            new HistoryRule(Bytes.EMPTY, HistoryRule.MAX_VERSIONS, ENDLESS_MILLIS, 0, 0);

    /** @param mustBeRecorded whether the call began after the operator's command had returned */
    private record Call(String user, List<TransactionRequest.Item> items, boolean mustBeRecorded) {}

    private record Write(Call call, WriteReply reply) {}

    private final Map<Integer, Call> calls = new HashMap<>();
    private final Map<Bytes, TreeMap<Long, Write>> writesByFencingNumber = new HashMap<>();
    private final Map<String, Long> timesByUser = new HashMap<>();
    private final Set<String> touchingUsers = new HashSet<>();
    private Optional<HistoryRule> enforced = Optional.empty();
    private boolean exhaustedDisks;

    public void expectExhaustedDisks() {
        exhaustedDisks = true;
    }

    public void onEnforced(HistoryRule rule) {
        enforced = Optional.of(rule);
    }

    public boolean isEnforced() {
        return enforced.isPresent();
    }

    /** Returns the user for the call, which no other call has. */
    String begin(int number, List<TransactionRequest.Item> items) {
        calls.put(number, new Call("user" + number, items, isEnforced()));
        if (items.stream().anyMatch(item -> item.action() instanceof Action.Touch)) {
            touchingUsers.add(calls.get(number).user);
        }
        return calls.get(number).user;
    }

    Optional<String> onChosen(Bytes key, Row row) {
        TreeMap<Long, Write> known = writesByFencingNumber.computeIfAbsent(key, first -> new TreeMap<>());
        for (RecentOperations.Entry entry : row.state().recent().operations()) {
            if (!entry.reply().isDecline() && entry.reply().kind() != WriteReply.Kind.TOUCHED) {
                known.put(entry.reply().fencingNumber(), new Write(calls.get(entry.fingerprint()), entry.reply()));
            }
        }
        Deque<Write> writes = new ArrayDeque<>(
                known.headMap(row.state().fencingNumber(), true).values());
        List<HistoryEntry> entries = VersionList.of(row.state(), SHOW_ALL, 0).entries();
        return compare(key, entries, writes)
                .or(() -> checkLength(entries, writes))
                .or(() -> checkTimes(entries))
                .map(problem -> "the history of " + key + " " + row + " " + problem + ": " + entries);
    }

    /**
     * Every moment has whole transactions if each call has one time, and if no key's times fall
     * (rules one-time-per-transaction and version-times-never-fall).
     */
    private Optional<String> checkTimes(List<HistoryEntry> entries) {
        long previous = 0;
        for (HistoryEntry entry : entries) {
            String user = entry.author().user();
            if (entry.time() < previous) {
                return Optional.of("goes back in time at " + entry);
            } else if (!user.isEmpty() && timesByUser.computeIfAbsent(user, first -> entry.time()) != entry.time()) {
                return Optional.of("should have the time " + timesByUser.get(user) + " for " + user);
            }
            previous = entry.kind() == HistoryEntry.Kind.EARLIER ? 0 : entry.time();
        }
        return Optional.empty();
    }

    private boolean isTouch(HistoryEntry entry) {
        return touchingUsers.contains(entry.author().user());
    }

    /** Goes back from the newest version, and removes the writes that it has found. */
    private Optional<String> compare(Bytes key, List<HistoryEntry> entries, Deque<Write> writes) {
        for (int i = entries.size() - 1; i >= 0 && entries.get(i).kind() != HistoryEntry.Kind.EARLIER; i--) {
            HistoryEntry entry = entries.get(i);
            boolean replaces = true;
            if (isTouch(entry)) {
                if (i > 0
                        && !entries.get(i - 1)
                                .state()
                                .content()
                                .equals(entry.state().content())) {
                    return Optional.of("has a touch with another value at " + i);
                }
            } else if (entry.kind() != HistoryEntry.Kind.EXPIRE) {
                Write write = writes.pollLast();
                if (write == null || !matches(key, entry, write)) {
                    return Optional.of("should have " + write + " at " + i);
                }
                replaces = write.reply.kind() != WriteReply.Kind.CREATED;
            }
            if (i > 0 && entries.get(i - 1).state().isPresent() != replaces) {
                return Optional.of("has a wrong state before " + i);
            }
        }
        return Optional.empty();
    }

    private static boolean matches(Bytes key, HistoryEntry entry, Write write) {
        Action action = write.call.items.stream()
                .filter(item -> item.key().equals(key) && !item.isRead())
                .findAny()
                .orElseThrow()
                .action();
        String content = action instanceof Action.Put put
                ? "=" + put.value().text()
                : action instanceof Action.Increment ? "=" + write.reply.counter() : "deleted";
        String user = entry.author().user();
        // A touch raises the fencing number of a value, and the reply to a delete has no ETag.
        boolean isSameWrite = entry.state().isPresent()
                ? entry.state().etag().equals(write.reply.etag())
                : entry.state().fencingNumber() == write.reply.fencingNumber();
        return isSameWrite
                && entry.state().content().toString().equals(content)
                && (user.equals(write.call.user) || user.isEmpty() && !write.call.mustBeRecorded);
    }

    /** Unless versions age, only the limit for their number may push a write out. */
    private Optional<String> checkLength(List<HistoryEntry> entries, Deque<Write> missing) {
        boolean startsAtFirstChange = entries.get(0).kind() == HistoryEntry.Kind.EARLIER;
        return enforced.filter(rule -> rule.ageMillis() == ENDLESS_MILLIS).flatMap(rule -> {
            if (!startsAtFirstChange) {
                // Exhausted disks still take deletes, touches, expiries and earlier intents, which keep no version.
                HistoryEntry oldest = entries.get(0);
                boolean mayBeShort = exhaustedDisks
                        && (!oldest.state().isPresent()
                                || isTouch(oldest)
                                || oldest.author().equals(Author.UNKNOWN));
                int surplus = entries.size() - 1 - rule.versions();
                return Optional.of("has a wrong length").filter(text -> surplus > 0 || surplus < 0 && !mayBeShort);
            }
            return missing.stream()
                    .filter(write -> write.call.mustBeRecorded)
                    .findFirst()
                    .map(write -> "lacks " + write);
        });
    }
}
