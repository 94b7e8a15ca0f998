package io.trivet.shedlock;

import io.trivet.client.ConditionFailedException;
import io.trivet.client.NotDoneException;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.trivet.client.WriteOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import net.javacrumbs.shedlock.support.Utils;

/**
 * A ShedLock provider with one expiring key for each lock. Create one provider, share it, and close it at the end.
 *
 * <p>Calls block for at most the timeout. They throw {@link LockException} if Trivet fails, and the job does not run.
 */
public final class TrivetLockProvider implements ExtensibleLockProvider, AutoCloseable {
    /** The client ends its calls by itself. This margin only matters if its event loop has stopped. */
    private static final Duration WAIT_MARGIN = Duration.ofSeconds(10);

    private final Vertx vertx;
    private final TrivetClient client;
    private final String prefix;
    private final Duration longestWait;

    private TrivetLockProvider(Builder builder) {
        prefix = builder.prefix;
        longestWait = builder.options.getTimeout().plus(WAIT_MARGIN);
        VertxOptions options = new VertxOptions().setEventLoopPoolSize(1).setUseDaemonThread(true);
        options.getFileSystemOptions().setClassPathResolvingEnabled(false);
        vertx = Vertx.vertx(options);
        try {
            client = TrivetClient.create(vertx, builder.options);
        } catch (RuntimeException e) {
            vertx.close();
            throw e;
        }
    }

    /** Creates a provider with default options, from URLs such as {@code http://localhost:8000}. */
    public static TrivetLockProvider create(String... urls) {
        return builder(urls).build();
    }

    /** Starts a provider with other options. An argument may contain several URLs, separated by commas. */
    public static Builder builder(String... urls) {
        return new Builder(urls);
    }

    @Override
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        String key = prefix + configuration.getName();
        WriteOptions options = new WriteOptions().setIfAbsent().setTtl(ttl(configuration));
        return await("take", key, client.put(key, Utils.getHostname(), options))
                .map(created -> new JobLock(configuration, key, created.etag()));
    }

    /** Closes the connections. Held locks stay until {@code lockAtMostFor}, because their jobs may still run. */
    @Override
    public void close() {
        join(vertx.close());
    }

    private static Duration ttl(LockConfiguration configuration) {
        return Duration.ofMillis(Math.max(1, configuration.getLockAtMostFor().toMillis()));
    }

    /** Returns empty if the write's condition did not hold. */
    private <T> Optional<T> await(String action, String key, Future<T> write) {
        try {
            return Optional.of(join(write));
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

    /** Ignores interrupts, so that an interrupted job still releases its lock. */
    private <T> T join(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(longestWait.toMillis(), TimeUnit.MILLISECONDS)
                .join();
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
            Future<?> write = rest.toMillis() > 0 ? client.touch(key, rest, ifHeld()) : client.delete(key, ifHeld());
            await("release", key, write);
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration next) {
            return await("extend", key, client.touch(key, ttl(next), ifHeld()))
                    .map(extended -> new JobLock(next, key, etag));
        }

        private WriteOptions ifHeld() {
            return new WriteOptions().setIfMatch(etag);
        }
    }

    /** Collects the options of a provider. */
    public static final class Builder {
        private final TrivetClientOptions options = new TrivetClientOptions();
        private String prefix = "shedlock/";

        private Builder(String... urls) {
            options.setAddresses(List.of(String.join(",", urls).strip().split("\\s*,\\s*")));
        }

        /** Sets the token. Null means no token. */
        public Builder token(String token) {
            options.setToken(token);
            return this;
        }

        /** Sets the prefix of the keys. Give each application its own. The default is {@code shedlock/}. */
        public Builder prefix(String keyPrefix) {
            prefix = Objects.requireNonNull(keyPrefix, "prefix");
            return this;
        }

        /** Sets the limit for each call with its retries. The default is 5 s. */
        public Builder timeout(Duration timeout) {
            options.setTimeout(timeout);
            return this;
        }

        /** Uses only the given URLs. Set this option for a load balancer or a Kubernetes Service. */
        public Builder loadBalancer(boolean loadBalancer) {
            options.setLoadBalancer(loadBalancer);
            return this;
        }

        /** Trusts the authorities in this PEM file. */
        public Builder caPath(String caPath) {
            options.setCaPath(caPath);
            return this;
        }

        /** Presents the certificate in these PEM files. */
        public Builder clientCertificate(String certPath, String keyPath) {
            options.setCertPath(certPath).setKeyPath(keyPath);
            return this;
        }

        /**
         * Creates the provider without waiting for the cluster.
         *
         * @throws IllegalArgumentException if an option is invalid; the message names the option
         */
        public TrivetLockProvider build() {
            return new TrivetLockProvider(this);
        }
    }
}
