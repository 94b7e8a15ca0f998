package io.trivet.transport.cluster;

import io.trivet.memory.MemoryBudget;
import io.trivet.tls.ReloadingTls;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.rpc.ClusterTransport;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Keeps this node connected to the cluster. When a freeze or a fault ends the session, a new session starts with the
 * same handlers and new addresses. This class is thread-safe.
 */
public final class ClusterConnection implements ClusterTransport {
    /** The exit code of a node that cannot rejoin the cluster. The process supervisor should restart the node. */
    public static final int REJOIN_FAILED_EXIT_CODE = 42;

    private final MemoryBudget memory = MemoryBudget.ofHeap();
    private final ClusterSession.Environment environment;
    private final SessionSupervisor supervisor;
    private final Promise<Optional<ClusterTls>> tls = Promise.promise();
    private final Listener listener;
    private volatile Optional<LoneSession> lone = Optional.empty();
    private boolean loadStarted;
    private boolean started;

    public ClusterConnection(String node, ClusterSettings settings, Listener listener) {
        this(node, settings, ClusterTimeouts.forEviction(settings.evictAfter()), listener);
    }

    ClusterConnection(String node, ClusterSettings settings, ClusterTimeouts timeouts, Listener listener) {
        ProcessFreezeDetector freezeDetector = new ProcessFreezeDetector(timeouts.freezeMillis());
        this.environment = new ClusterSession.Environment(
                node,
                settings,
                timeouts,
                new MessageRoutes(memory),
                freezeDetector,
                new Counters(),
                listener::onNodeExited);
        this.listener = listener;
        this.supervisor = new SessionSupervisor(environment, listener);
    }

    // ---------------------------------------------------------------- setup and lifecycle

    /** Delivers the messages for an endpoint to the handler on the given context, in every session. */
    public synchronized ClusterConnection listen(String endpoint, Context context, Handler<Buffer> handler) {
        checkNotStarted();
        environment.routes().addEndpoint(endpoint, context, handler);
        return this;
    }

    /** Delivers the messages of a topic, including this node's own, to the handler on the given context. */
    public synchronized ClusterConnection subscribe(String topic, Context context, Handler<Buffer> handler) {
        checkNotStarted();
        environment.routes().addTopic(topic, context, handler);
        return this;
    }

    /**
     * Loads the certificates once, and then follows their files. Call it before {@link #start} to find mistakes early.
     * It fails with an {@link InvalidSettingsException} if certificates are unfit or missing.
     */
    public synchronized Future<Void> loadCertificates(Vertx local) {
        if (!loadStarted) {
            loadStarted = true;
            local.executeBlocking(() -> ClusterTls.load(environment.settings()), false)
                    .onComplete(tls);
            withCertificates(files -> files.watch(local));
        }
        return completeOn(local.getOrCreateContext(), tls.future().mapEmpty());
    }

    /** Calls the action when the certificates are loaded, or never if TLS is off. */
    public void withCertificates(Consumer<ReloadingTls> action) {
        tls.future().onSuccess(loaded -> loaded.map(ClusterTls::files).ifPresent(action));
    }

    /**
     * Joins the cluster. The future completes when the first session has started.
     *
     * @param local the node's unclustered Vert.x; it completes the future and lends one event loop to all sessions
     */
    public synchronized Future<Void> start(Vertx local) {
        checkNotStarted();
        started = true;
        if (environment.settings().isAlone()) {
            String id = SessionId.ofNewProcess().toString();
            lone = Optional.of(new LoneSession(environment.node(), id, environment.routes()));
            listener.onSessionStarted(id);
            return Future.succeededFuture();
        }
        Context context = local.getOrCreateContext();
        loadCertificates(local);
        return completeOn(
                context,
                tls.future().compose(loaded -> supervisor.start(new SessionFactory(environment, context, loaded))));
    }

    /** Leaves the cluster permanently. */
    public synchronized Future<Void> stop(Vertx local) {
        withCertificates(ReloadingTls::close);
        if (!started || lone.isPresent()) {
            return Future.succeededFuture();
        }
        return completeOn(
                local.getOrCreateContext(),
                tls.future().compose(loaded -> supervisor.stop(), neverJoined -> Future.succeededFuture()));
    }

    /** A session registers all its addresses while it joins, because a later registration takes seconds. */
    private void checkNotStarted() {
        if (started) {
            throw new IllegalStateException("The cluster connection has already been started");
        }
    }

    private static Future<Void> completeOn(Context context, Future<Void> future) {
        Promise<Void> promise = Promise.promise();
        future.onComplete(result -> context.runOnContext(turn -> promise.handle(result)));
        return promise.future();
    }

    // ---------------------------------------------------------------- sending and state

    @Override
    public boolean send(String address, Buffer batch) {
        return send(address, batch, () -> {});
    }

    @Override
    public boolean send(String address, Buffer batch, Runnable onWritten) {
        if (lone.isPresent()) {
            return lone.get().send(address, batch, onWritten);
        }
        return supervisor
                .session()
                .filter(session -> session.send(address, batch, onWritten))
                .isPresent();
    }

    @Override
    public void publish(String topic, Buffer body) {
        lone.ifPresent(session -> session.publish(topic, body));
        supervisor.session().ifPresent(session -> session.publish(topic, body));
    }

    /** Looks up an address before it is needed, so that the first real message does not wait for Hazelcast. */
    public void warmUpRoute(String address) {
        supervisor.session().ifPresent(session -> session.warmUpRoute(address));
    }

    /**
     * Tells Hazelcast that a node is alive. Hazelcast's own heartbeats are not relayed, so it would evict a node that
     * cannot reach its oldest member.
     */
    public void reportAlive(String otherSession) {
        supervisor.session().ifPresent(session -> session.reportAlive(otherSession));
    }

    /** Returns the id of the current session, or empty between sessions. */
    public Optional<String> session() {
        return supervisor.session().map(ClusterSession::id).or(() -> lone.map(LoneSession::id));
    }

    /** Returns the address at which other nodes reach an endpoint, or empty between sessions. */
    public Optional<String> address(String endpoint) {
        return session().map(id -> EventBusAddresses.remote(environment.node(), id, endpoint));
    }

    /** The number of Hazelcast members, including this node. It lags seconds behind the heartbeats. */
    public int memberCount() {
        return supervisor.session().map(ClusterSession::memberCount).orElse(0);
    }

    /** Replaces the current session, as a freeze would. */
    void endSession(String reason) {
        supervisor.endSession(reason);
    }

    /** The memory budget of this node. */
    public MemoryBudget memory() {
        return memory;
    }

    public Counters counters() {
        return environment.counters();
    }

    /**
     * Thread-safe totals over all sessions.
     *
     * @param sent messages handed to the event bus
     * @param received messages handed to an inbox
     * @param dropped messages that came after a freeze or their session, had an unknown type, or found a full inbox
     * @param sessions each session after the first is a rejoin
     */
    public record Counters(LongAdder sent, LongAdder received, LongAdder dropped, LongAdder sessions) {
        Counters() {
            this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
        }
    }

    /** Receives session events in order, on the connection's own threads. It must not block. */
    public interface Listener {
        /** This node has joined the cluster, and all its addresses can receive messages. */
        void onSessionStarted(String session);

        /** Messages to this session no longer arrive. A new session follows unless the node is stopping. */
        void onSessionEnded(String session);

        /** Another node's process appears to have exited. If that is wrong, its heartbeats will continue. */
        void onNodeExited(String session);

        /**
         * Rejoining keeps failing or hangs. The attempts continue, but the process should exit with {@link
         * #REJOIN_FAILED_EXIT_CODE} so that it is restarted.
         */
        void onRejoinFailed(String reason);
    }
}
