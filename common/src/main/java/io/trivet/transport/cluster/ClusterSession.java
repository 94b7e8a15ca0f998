package io.trivet.transport.cluster;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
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
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Vert.x in the cluster: what it sends and what it takes in. It keeps nothing that would be missed when it is thrown
 * away.
 */
final class ClusterSession {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterSession.class);
    private static final String FROM = "from";
    private static final Buffer EMPTY = Buffer.buffer();
    private static final long PING_TIMEOUT_MILLIS = 2_000;

    private final SessionEnvironment environment;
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
            SessionEnvironment environment,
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
        this.pingAddress = environment.address(lifetime.session());
        this.withSender = new DeliveryOptions().addHeader(FROM, pingAddress);
    }

    String id() {
        return lifetime.session();
    }

    String address(String endpoint) {
        return environment.address(lifetime.session(), endpoint);
    }

    Vertx vertx() {
        return vertx;
    }

    HazelcastInstance hazelcast() {
        return hazelcast;
    }

    // ---------------------------------------------------------------- what goes out

    /** False when the session is being closed: then nothing has left. Whether it arrives nobody says. */
    boolean send(String address, Buffer body, Runnable onWritten) {
        return run(() -> vertx.eventBus().sender(address).write(body).onComplete(result -> onWritten.run()));
    }

    /** The first message to an address needs a look into the cluster's tables, which can take seconds. */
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
            environment.counters().countSent();
            return true;
        } catch (RejectedExecutionException closed) {
            return false;
        }
    }

    // ---------------------------------------------------------------- what comes in

    /** Completes when the whole cluster knows all our addresses. */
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
     * Who publishes keeps a list of those who listen, which is corrected by events alone; and Hazelcast may lose one.
     * So there is another: what comes meanwhile may come twice.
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
            environment.counters().countDropped();
        } else if (body.length() > 0) {
            if (inbox.offer(body)) {
                environment.counters().countReceived();
            } else {
                environment.counters().countDropped();
            }
        }
    }

    // ---------------------------------------------------------------- whether it is of use

    /** None once it is being left. */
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
            ClusterServiceImpl cluster = (ClusterServiceImpl) hazelcast.getCluster();
            cluster.getMemberImpls().stream()
                    .filter(member -> HazelcastConfigFactory.sessionOf(member)
                            .filter(session::equals)
                            .isPresent())
                    .forEach(member ->
                            cluster.getClusterHeartbeatManager().onHeartbeat(member, cluster.getClusterTime()));
        } catch (HazelcastInstanceNotActiveException stopped) {
            LOG.debug("Cannot vouch for {}: this session is over", session);
        }
    }

    /** Called by the watchdog in every round. */
    void checkHealth() {
        long now = environment.freezeDetector().runningMillis();
        health.nextPingTarget(now).ifPresent(this::ping);
        if (memberCount() > 1) {
            health.findProblem(now).ifPresent(lifetime::end);
            health.findMissingSession(otherSessions(), now).ifPresent(session -> {
                LOG.info("Does not hear {}, which is in the cluster: says again that it listens", session);
                run(this::resubscribe);
            });
        } else {
            // Nobody to be heard: whoever comes is given the full time.
            health.onMessage(now);
            endIfAddressChanged();
        }
    }

    /** Hazelcast keeps to the address that it began with, and would never find the others from another one. */
    private void endIfAddressChanged() {
        if (address.wasReplaced()) {
            lifetime.end("this machine does not have the address " + address.text() + " any more");
        }
    }

    /** No answer counts by itself: see {@link SessionHealth}. */
    private void ping(String target) {
        DeliveryOptions limited = new DeliveryOptions().setSendTimeout(PING_TIMEOUT_MILLIS);
        run(() -> vertx.eventBus().request(target, EMPTY, limited).onSuccess(answer -> health.onPingAnswered()));
    }

    /**
     * One attempt to be in the cluster, from before it begins. Anybody may end it, also while it is still being joined: a
     * process that froze meanwhile need not wait for what the others make of it.
     */
    static final class Lifetime {
        private final String session;
        private final long startedAtMillis;
        private final CompletableFuture<String> endReason = new CompletableFuture<>();

        /** @param startedAtMillis by the clock of the {@link ProcessFreezeDetector} */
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

        /** The first reason counts. */
        void end(String reason) {
            endReason.complete(reason);
        }

        boolean hasEnded() {
            return endReason.isDone();
        }

        /** Waits for the end, and says why. For the supervisor's thread only. */
        String awaitEnd() {
            return endReason.join();
        }
    }
}
