package io.trivet.core.listing;

import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.listing.KeyListing.Page;
import io.trivet.core.listing.KeyListing.Query;
import io.vertx.core.Future;
import java.util.Optional;

/** Takes steps until a page is full. It replaces keys with their folders, and skips the rest of each folder. */
final class PageScan {
    /** A larger page has probably ended at a byte limit, so a further step would hardly extend it. */
    private static final int LARGE_PAGE_BYTES = 256 << 10;

    /** Each large folder takes one step. */
    private static final int MAX_STEPS = 100;

    private static final int MAX_STEPS_IF_SMALL = 4;

    /** A step with a delimiter reads this many keys for each entry that the previous step has found. */
    private static final int KEYS_PER_ENTRY = 8;

    private static final int FIRST_ENTRIES = 4;

    /** The steps grow up to this size while they find only keys that a read shows to be absent. */
    private static final int MAX_SKIPPED_KEYS = 1_024;

    private final Query query;
    private final boolean needsAllKeys;
    private final Scheduler scheduler;
    private final Steps steps;
    private final PageMerger<ListedKey> entries;
    private final long halfTime;
    private boolean endsEarly;
    private boolean hasGivenUp;

    interface Steps {
        /** @param inShares whether to ask each lane only for its likely share, which falls short if keys cluster */
        Future<PageMerger<ListedKey>> take(Query step, boolean inShares);
    }

    private record Step(KeySpan span, int limit, boolean inShares, int number) {}

    /** @param needsAllKeys whether the page may end only when it exceeds the query's limits */
    PageScan(Query query, boolean needsAllKeys, Scheduler scheduler, Steps steps) {
        this.query = query;
        this.needsAllKeys = needsAllKeys;
        this.scheduler = scheduler;
        this.steps = steps;
        this.entries = new PageMerger<>(query);
        this.halfTime = scheduler.nowMillis() + query.timeoutMillis() / 2;
    }

    Future<Page> run() {
        boolean hasDelimiter = query.span().hasDelimiter();
        Step first = query.isSmallSnapshot()
                ? new Step(query.span(), query.limit(), false, 1)
                : new Step(
                        query.span(), hasDelimiter ? KEYS_PER_ENTRY * FIRST_ENTRIES : query.limit(), !hasDelimiter, 1);
        return FutureSequence.repeat(first, this::take).map(ended -> {
            Page page = PageMerger.pageOf(entries);
            return hasGivenUp ? Page.TOO_LARGE : new Page(page.items(), page.more() || endsEarly);
        });
    }

    /** Returns the next step, if the page needs one. */
    private Future<Optional<Step>> take(Step step) {
        KeySpan span = step.span;
        int limit = Math.clamp(step.limit, 1, KeyListing.STEP_KEYS);
        return steps.take(query.within(span, limit), step.inShares).map(keys -> {
            int before = entries.items().size();
            entries.add(keys.items().stream().map(span::entryOf).toList(), Optional.empty());
            if (keys.end().isEmpty() || entries.end().isPresent()) {
                return Optional.empty();
            }
            endsEarly = isEnough(step.number);
            hasGivenUp = !endsEarly && (query.isSmallSnapshot() || query.small() && step.number == MAX_STEPS_IF_SMALL);
            int added = entries.items().size() - before;
            boolean wasFull = added == limit && !span.hasDelimiter();
            return endsEarly || hasGivenUp
                    ? Optional.empty()
                    : Optional.of(
                            new Step(after(span, keys.end().get()), nextLimit(limit, added), wasFull, step.number + 1));
        });
    }

    private boolean isEnough(int stepsTaken) {
        int count = entries.items().size();
        boolean isCostly =
                entries.bytes() >= LARGE_PAGE_BYTES || stepsTaken >= MAX_STEPS || scheduler.nowMillis() >= halfTime;
        return !needsAllKeys && (count >= query.limit() || count > 0 && isCostly);
    }

    private KeySpan after(KeySpan span, Bytes end) {
        boolean isListed = entries.contains(span.folderOf(end).orElse(end));
        return isListed ? span.afterEntry(end) : span.afterKey(end);
    }

    private int nextLimit(int limit, int added) {
        int room = query.limit() - entries.items().size();
        if (added == 0) {
            return Math.max(room, Math.min(KEYS_PER_ENTRY * limit, MAX_SKIPPED_KEYS));
        }
        return query.span().hasDelimiter() ? KEYS_PER_ENTRY * Math.min(added, room) : room;
    }
}
