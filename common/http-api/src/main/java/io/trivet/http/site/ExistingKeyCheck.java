package io.trivet.http.site;

import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.listing.KeyListing;
import io.trivet.core.sharing.ProposedPlan;
import io.trivet.core.sharing.SharedKeyRules;
import io.trivet.core.sharing.SitePlan;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.Future;
import java.util.Optional;

/** Refuses a proposal that would turn this site's existing keys into wrong values elsewhere. */
final class ExistingKeyCheck {
    private static final int PAGE_KEYS = 1_000;
    private static final int PAGE_BYTES = 1 << 20;
    private static final long MAX_MILLIS = 50_000;

    private final KeyListing listing;
    private final Scheduler scheduler;
    private final ProposedPlan proposal;
    private final boolean keepKeys;
    private final long deadline;

    ExistingKeyCheck(KeyListing listing, Scheduler scheduler, ProposedPlan proposal, boolean keepKeys) {
        this.listing = listing;
        this.scheduler = scheduler;
        this.proposal = proposal;
        this.keepKeys = keepKeys;
        this.deadline = scheduler.nowMillis() + MAX_MILLIS;
    }

    /** Checks the prefixes that this cluster does not share yet. */
    Future<Void> run(SitePlan plan) {
        return FutureSequence.forEach(
                proposal.prefixesNewTo(plan),
                prefix -> FutureSequence.repeat(
                        KeySpan.of(Bytes.utf8(prefix), Bytes.EMPTY),
                        span -> listing.page(new KeyListing.Query(
                                        span, PAGE_KEYS, false, PAGE_BYTES, false, SiteAccess.TIMEOUT_MILLIS))
                                .map(page -> check(prefix, page).map(span::afterKey))));
    }

    /** Returns the key after which the check goes on. */
    private Optional<Bytes> check(String prefix, KeyListing.Page page) {
        if (page.items().isEmpty()) {
            return Optional.empty();
        }
        try {
            proposal.checkExistingKeys(prefix, keepKeys);
        } catch (IllegalArgumentException refused) {
            throw new ProblemException(ProblemType.PLAN_REFUSED, refused.getMessage());
        }
        if (proposal.homes().get(prefix).isPresent()) {
            return Optional.empty();
        }
        for (ListedKey item : page.items()) {
            if (item.size() > SharedKeyRules.MAX_BYTES_WITHOUT_HOME) {
                throw refusal(
                        "The value of '" + item.key().text()
                                + "' exceeds the 256 KiB that a prefix without a home allows",
                        "Delete the key, or give the prefix a home.");
            }
        }
        if (scheduler.nowMillis() > deadline) {
            throw refusal(
                    "The prefix '" + prefix + "' has too many keys to check their sizes in time",
                    "Share longer prefixes one at a time.");
        }
        return Optional.of(page.items().getLast().key()).filter(last -> page.more());
    }

    private static ProblemException refusal(String reason, String advice) {
        return new ProblemException(ProblemType.PLAN_REFUSED, reason + ". Nothing was changed. " + advice);
    }
}
