package io.trivet.transport.cluster;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One period of cluster membership: a Hazelcast instance and a clustered Vert.x with its event bus. A session holds no
 * state that the node needs, so it can be discarded at any time.
 */
final class ClusterSession {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterSession.class);
    private static final String FROM = "from";
    private static final String PING_ENDPOINT = "link";
    private static final Buffer EMPTY = Buffer.buffer();
    private static final long PING_TIMEOUT_MILLIS = 2_000;

    private final Environment environment;
    private final Lifetime lifetime;
    private final AdvertisedAddress address;
    private final HazelcastInstance hazelcast;
    private final Vertx vertx;
    private final Context context;
    private final SessionHealth health;
    private final String pingAddress;
    private final DeliveryOptions withSender;
    private List<MessageConsumer<Object>> topics = List.of();

    ClusterSession(
            Environment environment,
            Lifetime lifetime,
            AdvertisedAddress address,
            HazelcastInstance hazelcast,
            Vertx vertx) {
        this.environment = environment;
        this.lifetime = lifetime;
        this.address = address;
        this.hazelcast = hazelcast;
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.health = new SessionHealth(
                environment.timeouts(), environment.freezeDetector().runningMillis());
        this.pingAddress = address(PING_ENDPOINT);
        this.withSender = new DeliveryOptions().addHeader(FROM, pingAddress);
    }

    String id() {
        return lifetime.session();
    }

    String address(String endpoint) {
        return EventBusAddresses.remote(environment.node(), id(), endpoint);
    }

    Vertx vertx() {
        return vertx;
    }

    HazelcastInstance hazelcast() {
        return hazelcast;
    }

    // ---------------------------------------------------------------- sending

    /** Returns false if the session has ended, in which case nothing was sent. True does not guarantee delivery. */
    boolean send(String address, Buffer body, Runnable onWritten) {
        return run(() -> vertx.eventBus().sender(address).write(body).onComplete(result -> onWritten.run()));
    }

    /** Sends an empty message, which the receiver ignores. The first lookup of an address can take seconds. */
    void warmUpRoute(String address) {
        run(() -> vertx.eventBus().send(address, EMPTY));
    }

    void publish(String topic, Buffer body) {
        run(() -> vertx.eventBus().publish(topic, body, withSender));
    }

    private boolean run(Runnable task) {
        if (lifetime.hasEnded()) {
            return false;
        }
        try {
            context.runOnContext(turn -> task.run());
            environment.counters().sent().increment();
            return true;
        } catch (RejectedExecutionException closed) {
            return false;
        }
    }

    // ---------------------------------------------------------------- receiving

    /** Completes when the whole cluster knows all addresses of this session. */
    Future<Void> registerAddresses() {
        List<Future<Void>> registered = new ArrayList<>();
        environment
                .routes()
                .endpoints()
                .forEach((endpoint, inbox) -> registered.add(listen(address(endpoint), message -> {
                    health.onMessage(environment.freezeDetector().runningMillis());
                    deliver(inbox, message);
                })));
        registered.add(subscribe());
        registered.add(listen(pingAddress, message -> message.reply(EMPTY)));
        return Future.all(registered).mapEmpty();
    }

    private Future<Void> subscribe() {
        topics = environment.routes().topics().entrySet().stream()
                .map(topic -> vertx.eventBus().consumer(topic.getKey(), message -> {
                    recordSender(message);
                    topic.getValue().forEach(inbox -> deliver(inbox, message));
                }))
                .toList();
        return Future.all(topics.stream().map(MessageConsumer::completion).toList())
                .mapEmpty();
    }

    /**
     * Publishers cache their subscribers and update the cache only through events, which Hazelcast may lose.
     * Subscribing again triggers a new event. Messages may arrive twice while both subscriptions exist.
     */
    private void resubscribe() {
        List<MessageConsumer<Object>> former = topics;
        subscribe().onComplete(registered -> former.forEach(MessageConsumer::unregister));
    }

    private Future<Void> listen(String address, Handler<Message<Object>> handler) {
        return vertx.eventBus().consumer(address, handler).completion();
    }

    private void recordSender(Message<Object> message) {
        String from = message.headers().get(FROM);
        if (from != null && !from.equals(pingAddress)) {
            health.onMessage(from, environment.freezeDetector().runningMillis());
        }
    }

    private void deliver(MessageRoutes.Inbox inbox, Message<Object> message) {
        if (!(message.body() instanceof Buffer body)
                || lifetime.hasEnded()
                || environment.freezeDetector().hasUnreportedFreeze()) {
            environment.counters().dropped().increment();
        } else if (body.length() > 0) {
            if (inbox.offer(body)) {
                environment.counters().received().increment();
            } else {
                environment.counters().dropped().increment();
            }
        }
    }

    // ---------------------------------------------------------------- health

    /** Returns 0 once Hazelcast has stopped. */
    int memberCount() {
        try {
            return hazelcast.getCluster().getMembers().size();
        } catch (HazelcastInstanceNotActiveException stopped) {
            return 0;
        }
    }

    private Set<String> otherSessions() {
        try {
            return hazelcast.getCluster().getMembers().stream()
                    .filter(member -> !member.localMember())
                    .flatMap(member -> HazelcastConfigFactory.sessionOf(member).stream())
                    .collect(Collectors.toSet());
        } catch (HazelcastInstanceNotActiveException stopped) {
            return Set.of();
        }
    }

    void reportAlive(String session) {
        try {
            HazelcastInternals.recordHeartbeat(
                    hazelcast,
                    member -> HazelcastConfigFactory.sessionOf(member).equals(Optional.of(session)));
        } catch (HazelcastInstanceNotActiveException stopped) {
            LOG.debug("Cannot report {} as alive, because the local session has ended", session);
        }
    }

    /** Runs on every tick of the freeze detector, and ends the session if it no longer works. */
    void checkHealth() {
        long now = environment.freezeDetector().runningMillis();
        health.nextPingTarget(now).ifPresent(this::ping);
        if (memberCount() > 1) {
            health.findProblem(now).ifPresent(lifetime::end);
            health.findMissingSession(otherSessions(), now).ifPresent(session -> {
                LOG.info("Session {} is in the cluster, but its heartbeats do not arrive. Subscribing again.", session);
                run(this::resubscribe);
            });
        } else {
            // Silence is normal for a node that is alone. The timeout counts from the next node's arrival.
            health.onMessage(now);
            endIfAddressChanged();
        }
    }

    /** Hazelcast stays bound to its first address, so it could never reach the other nodes again. */
    private void endIfAddressChanged() {
        if (address.wasReplaced()) {
            lifetime.end("this machine no longer has the address " + address.text());
        }
    }

    /** Failures need no handler: {@link SessionHealth} counts a ping as unanswered until it succeeds. */
    private void ping(String target) {
        DeliveryOptions limited = new DeliveryOptions().setSendTimeout(PING_TIMEOUT_MILLIS);
        run(() -> vertx.eventBus().request(target, EMPTY, limited).onSuccess(answer -> health.onPingAnswered()));
    }

    /**
     * The signal that ends a session. It exists before the join starts, so that a freeze during the join ends the
     * session too. Any thread may trigger it.
     */
    static final class Lifetime {
        private final String session;
        private final long startedAtMillis;
        private final CompletableFuture<String> endReason = new CompletableFuture<>();

        /** @param startedAtMillis a value of {@link ProcessFreezeDetector#runningMillis} */
        Lifetime(String session, long startedAtMillis) {
            this.session = session;
            this.startedAtMillis = startedAtMillis;
        }

        String session() {
            return session;
        }

        long startedAtMillis() {
            return startedAtMillis;
        }

        /** Only the first reason is kept. */
        void end(String reason) {
            endReason.complete(reason);
        }

        boolean hasEnded() {
            return endReason.isDone();
        }

        /** Blocks the supervisor's thread until the session ends, and returns the reason. */
        String awaitEnd() {
            return endReason.join();
        }
    }

    /**
     * The objects that all sessions of a node share.
     *
     * @param onNodeExited receives the session id of another node whose process has exited
     */
    record Environment(
            String node,
            ClusterSettings settings,
            ClusterTimeouts timeouts,
            MessageRoutes routes,
            ProcessFreezeDetector freezeDetector,
            ClusterConnection.Counters counters,
            Consumer<String> onNodeExited) {}
}
