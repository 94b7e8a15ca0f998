package io.trivet.shedlock;

import io.trivet.api.ConditionFailedException;
import io.trivet.api.NotDoneException;
import io.trivet.api.WriteOptions;
import io.trivet.blocking.AsyncTrivet;
import io.trivet.blocking.Trivet;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import net.javacrumbs.shedlock.support.Utils;
import org.jspecify.annotations.NullMarked;

/**
 * A ShedLock provider with one expiring key for each lock. Calls block for at most the client's timeout. They throw
 * {@link LockException} if Trivet fails, and the job does not run.
 */
@NullMarked
public final class TrivetLockProvider implements ExtensibleLockProvider {
    private final AsyncTrivet client;
    private final String prefix;

    /** Creates a provider with the prefix {@code shedlock/}. */
    public TrivetLockProvider(Trivet trivet) {
        this(trivet, "shedlock/");
    }

    /** Creates a provider with another prefix for its keys. Give each application its own. */
    public TrivetLockProvider(Trivet trivet, String prefix) {
        this.client = trivet.async();
        this.prefix = Objects.requireNonNull(prefix, "prefix");
    }

    @Override
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        String key = prefix + configuration.getName();
        WriteOptions options = new WriteOptions().setIfAbsent().setTtl(ttl(configuration));
        Instant sentAt = ClockProvider.now();
        return await("take", key, client.put(key, Utils.getHostname(), options))
                .map(created -> new JobLock(configuration, key, created.etag()).unlessExpired(sentAt, true));
    }

    private static Duration ttl(LockConfiguration configuration) {
        return Duration.ofMillis(Math.max(1, configuration.getLockAtMostFor().toMillis()));
    }

    /**
     * Returns empty if the write's condition did not hold. Ignores interrupts, so that a job still releases its lock.
     */
    private <T> Optional<T> await(String action, String key, CompletableFuture<T> write) {
        try {
            return Optional.of(write.join());
        } catch (CompletionException e) {
            Throwable cause = e.getCause();
            if (cause instanceof ConditionFailedException) {
                return Optional.empty();
            }
            String outcome = cause instanceof NotDoneException
                    ? cause.getMessage()
                    : "The outcome is unknown. The lock may stay taken until lockAtMostFor has passed.";
            throw new LockException("Cannot " + action + " the lock '" + key + "'. " + outcome, cause);
        }
    }

    /** Every write requires the ETag of the acquisition, so it cannot affect a later holder. */
    private final class JobLock extends AbstractSimpleLock {
        private final String key;
        private final String etag;

        JobLock(LockConfiguration configuration, String key, String etag) {
            super(configuration);
            this.key = key;
            this.etag = etag;
        }

        @Override
        protected void doUnlock() {
            Duration rest = Duration.between(ClockProvider.now(), lockConfiguration.getLockAtLeastUntil());
            CompletableFuture<?> write =
                    rest.toMillis() > 0 ? client.touch(key, rest, ifHeld()) : client.delete(key, ifHeld());
            await("release", key, write);
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration next) {
            Instant sentAt = ClockProvider.now();
            return await("extend", key, client.touch(key, ttl(next), ifHeld()))
                    .map(extended -> new JobLock(next, key, etag).unlessExpired(sentAt, false));
        }

        /**
         * The expiry may count from the first attempt, so another instance may already have the lock.
         *
         * @param isNew whether no job runs yet, so that the key would only block the other instances
         */
        JobLock unlessExpired(Instant sentAt, boolean isNew) {
            if (ClockProvider.now().isBefore(sentAt.plus(ttl(lockConfiguration)))) {
                return this;
            }
            if (isNew) {
                // If this fails, the key expires.
                client.delete(key, ifHeld()).exceptionally(failure -> false).join();
            }
            throw new LockException("The lock '" + key + "' was confirmed only after lockAtMostFor had passed, so"
                    + " another instance may have it. Use a longer lockAtMostFor.");
        }

        private WriteOptions ifHeld() {
            return new WriteOptions().setIfMatch(etag);
        }
    }
}
