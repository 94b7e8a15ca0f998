package io.trivet.transport.cluster;

import com.hazelcast.cluster.Member;
import io.netty.channel.ConnectTimeoutException;
import io.trivet.settings.HostPort;
import io.trivet.transport.message.BusGreeting;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.port.SameEventLoopTransport;
import io.trivet.transport.port.TlsPort;
import io.trivet.transport.rpc.ClusterNetwork;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import java.net.ConnectException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The clustered Vert.x of a node, with its event bus. It lives as long as the node, whatever happens to Hazelcast. */
final class ClusterBus {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterBus.class);

    private static final long GREETING_MILLIS = 500;
    private static final long SEED_LOOKUP_MILLIS = 2_000;
    private static final long START_SECONDS = 30;

    /** For the blocking calls of the cluster manager. */
    private static final int BLOCKING_THREADS = 8;

    private final ClusterConnection.Environment environment;
    private final AddressBook book = new AddressBook(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    private final RememberingClusterManager manager;
    private final Promise<Void> introduced = Promise.promise();
    private volatile ClusterNetwork.Listener listener;
    private volatile Set<String> listed = Set.of();
    private volatile Optional<Context> context = Optional.empty();

    ClusterBus(ClusterConnection.Environment environment) {
        this.environment = environment;
        this.manager = new RememberingClusterManager(environment.session(), book);
    }

    /** Opens {@code BUS_PORT}. This blocks, and must not run on a thread of Vert.x. */
    void open(Vertx local, ClusterNetwork.Listener opener, HostPort address, Optional<TlsPort> tls)
            throws JoinFailedException {
        listener = opener;
        try {
            Vertx.builder()
                    .with(options(address))
                    .withTransport(SameEventLoopTransport.of(local, tls, environment.limits(), this::lookForExits))
                    .withClusterManager(manager)
                    .buildClustered()
                    .compose(vertx -> vertx.deployVerticle(this::listen))
                    .await(START_SECONDS, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw JoinFailedException.causedBy(e, "BUS_PORT " + address.port());
        }
    }

    private VertxOptions options(HostPort address) {
        VertxOptions options = new VertxOptions()
                .setWorkerPoolSize(BLOCKING_THREADS)
                .setInternalBlockingPoolSize(BLOCKING_THREADS)
                .setUseDaemonThread(true)
                .setFileSystemOptions(new FileSystemOptions()
                        .setClassPathResolvingEnabled(false)
                        .setFileCachingEnabled(false));
        options.getEventBusOptions()
                .setHost(address.host())
                .setPort(address.port())
                .setClusterPublicHost(address.host())
                .setClusterPingInterval(2_000)
                .setClusterPingReplyInterval(2_000)
                .setConnectTimeout(2_000);
        return options;
    }

    Future<Void> close() {
        Optional<Context> last = context;
        context = Optional.empty();
        return last.map(open -> open.owner().close()).orElseGet(Future::succeededFuture);
    }

    HostPort address() {
        return new HostPort(manager.getNodeInfo().host(), manager.getNodeInfo().port());
    }

    // ---------------------------------------------------------------- sending, on any thread

    /** Returns false if nothing was sent. True does not guarantee delivery. */
    boolean send(String address, Buffer body, Runnable onWritten) {
        environment.counters().sent().increment();
        return run(bus -> bus.sender(address).write(body).onComplete(result -> {
            onWritten.run();
            // A frozen or unreachable node refuses nothing. A false report only makes this node stop waiting sooner.
            if (result.cause() instanceof ConnectException && !(result.cause() instanceof ConnectTimeoutException)) {
                EventBusAddresses.sessionOf(address).ifPresent(listener::onNodeExited);
            }
        }));
    }

    void publish(String topic, Buffer body) {
        environment.counters().sent().increment();
        run(bus -> bus.publish(topic, body));
    }

    /** A connection has closed. If its node has exited, one of these messages meets a port that refuses it. */
    private void lookForExits() {
        run(bus -> book.presentSessions()
                .forEach(session ->
                        send(EventBusAddresses.remote("any", session, "nobody"), Buffer.buffer(), () -> {})));
    }

    private boolean run(Consumer<EventBus> task) {
        Optional<Context> current = context;
        try {
            current.ifPresent(
                    open -> open.runOnContext(turn -> task.accept(open.owner().eventBus())));
            return current.isPresent();
        } catch (RejectedExecutionException closed) {
            return false;
        }
    }

    // ---------------------------------------------------------------- receiving

    private Future<?> listen(Context own) {
        context = Optional.of(own);
        own.owner()
                .exceptionHandler(new FailedWriteFilter(bug -> LOG.error("Unhandled exception on the event bus", bug)));
        EventBus bus = own.owner().eventBus();
        environment
                .routes()
                .endpoints()
                .forEach((endpoint, inbox) -> bus.consumer(
                        EventBusAddresses.remote(environment.node(), environment.session(), endpoint),
                        message -> deliver(inbox, message)));
        environment
                .routes()
                .topics()
                .forEach((topic, inboxes) ->
                        bus.consumer(topic, message -> inboxes.forEach(inbox -> deliver(inbox, message))));
        own.owner().setPeriodic(GREETING_MILLIS, timer -> greet());
        findSeeds(own);
        bus.consumer(seedTopic(), this::onGreeting);
        return bus.consumer(EventBusAddresses.GREETINGS, this::onGreeting).completion();
    }

    private void deliver(MessageRoutes.Inbox inbox, Message<Object> message) {
        if (message.body() instanceof Buffer body && inbox.offer(body)) {
            environment.counters().received().increment();
        } else {
            environment.counters().dropped().increment();
        }
    }

    // ---------------------------------------------------------------- learning routes

    /** Completes when Hazelcast has started, or earlier if a node of this cluster greets this node. */
    Future<Void> introduced() {
        return introduced.future();
    }

    /** Only its oldest member can admit a node to Hazelcast. Until then, a node with a map also greets the seeds. */
    private void findSeeds(Context own) {
        boolean isNeeded = listed.size() <= 1 && listener.clusterId().isPresent();
        own.executeBlocking(() -> isNeeded ? seedBuses() : List.<HostPort>of(), false)
                .onSuccess(book::setSeeds)
                .onSuccess(found -> own.owner().setTimer(SEED_LOOKUP_MILLIS, timer -> findSeeds(own)));
    }

    /** This blocks for DNS lookups. Hazelcast's own lookups report a name that cannot be resolved. */
    private List<HostPort> seedBuses() {
        ClusterSettings settings = environment.settings();
        return settings.seedNodes().stream()
                .flatMap(NodeDiscovery::addressesOf)
                .filter(seed -> !seed.equals(new HostPort(address().host(), settings.port())))
                .flatMap(seed ->
                        settings.expectedBusPort(seed.port()).map(port -> new HostPort(seed.host(), port)).stream())
                .toList();
    }

    private void greet() {
        book.add(environment.session(), address());
        book.update(listed, listener::mayReturn);
        BusGreeting own = new BusGreeting(listener.clusterId(), environment.session(), address());
        publish(EventBusAddresses.GREETINGS, own.encode());
        if (!book.receiversOf(seedTopic()).isEmpty()) {
            publish(seedTopic(), own.encode());
        }
    }

    private String seedTopic() {
        return EventBusAddresses.SEED_GREETINGS_PREFIX + environment.settings().name();
    }

    private void onGreeting(Message<Object> message) {
        try {
            BusGreeting greeting = BusGreeting.decode(message.body() instanceof Buffer body ? body : Buffer.buffer());
            boolean wasKnown = book.busOf(greeting.session()).isPresent();
            if (!greeting.session().equals(environment.session()) && book.admit(greeting, listener.clusterId())) {
                onIntroduced();
            }
            if (!wasKnown && book.busOf(greeting.session()).isPresent()) {
                // The sender may know only the seed nodes. The other nodes greet it once they have its address.
                publish(EventBusAddresses.GREETINGS, greeting.encode());
                greet();
            }
        } catch (IllegalArgumentException malformed) {
            environment.counters().dropped().increment();
        }
    }

    /** The others must get the greeting before the first heartbeat, or they could not answer. */
    private void onIntroduced() {
        if (!introduced.future().isComplete()) {
            greet();
            introduced.complete();
        }
    }

    /** Any thread may call this. */
    void register(ClusterManager hazelcast) {
        run(bus -> manager.attach(hazelcast)
                .onFailure(cause -> LOG.info("Hazelcast has not stored this node's addresses: {}", cause.toString())));
    }

    /** Takes Hazelcast's member list, from any thread. */
    void onMembers(Set<Member> members) {
        Map<String, Member> bySession = new HashMap<>();
        members.forEach(member -> HazelcastConfigFactory.sessionOf(member).ifPresent(id -> bySession.put(id, member)));
        run(bus -> {
            bySession.forEach(this::learnRoute);
            listed = bySession.keySet();
            onIntroduced();
        });
    }

    private void learnRoute(String session, Member member) {
        if (book.busOf(session).isEmpty()) {
            HazelcastConfigFactory.busOf(member).ifPresent(bus -> book.add(session, bus));
        }
    }

    int memberCount() {
        return listed.size();
    }

    long splitMillis() {
        return book.splitMillis();
    }
}
