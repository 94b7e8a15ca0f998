package io.trivet.transport.cluster;

import io.trivet.memory.MemoryBudget;
import io.trivet.transport.rpc.ClusterTransport;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * This process' link to the others. It keeps the process in the cluster: when a stay there is over, because the process
 * was frozen or because of a fault, it makes a new session with the same inboxes and fresh addresses. Any thread may
 * use it.
 */
public final class ClusterConnection implements ClusterTransport {
    /** The exit code of a process that cannot get back into the cluster: whatever supervises it starts it again. */
    public static final int REJOIN_FAILED_EXIT_CODE = 42;

    private final MemoryBudget memory = MemoryBudget.ofHeap();
    private final SessionEnvironment environment;
    private final SessionSupervisor supervisor;
    private boolean started;

    public ClusterConnection(String node, ClusterSettings settings, Listener listener) {
        this(node, settings, ClusterTimeouts.forEviction(settings.evictAfter()), listener);
    }

    ClusterConnection(String node, ClusterSettings settings, ClusterTimeouts timeouts, Listener listener) {
        ProcessFreezeDetector freezeDetector = new ProcessFreezeDetector(timeouts.freezeMillis());
        this.environment = new SessionEnvironment(
                node,
                settings,
                timeouts,
                new MessageRoutes(memory),
                freezeDetector,
                new Counters(),
                listener::onNodeExited);
        this.supervisor = new SessionSupervisor(environment, listener);
    }

    // ---------------------------------------------------------------- before it starts

    /** Hands over to this context whatever is sent to this desk, in every session. */
    public synchronized ClusterConnection listen(String endpoint, Context context, Handler<Buffer> handler) {
        checkNotStarted();
        environment.routes().addEndpoint(endpoint, context, handler);
        return this;
    }

    /** Hands over to this context whatever is published there, by this process too, in every session. */
    public synchronized ClusterConnection subscribe(String topic, Context context, Handler<Buffer> handler) {
        checkNotStarted();
        environment.routes().addTopic(topic, context, handler);
        return this;
    }

    /**
     * Joins the cluster.
     *
     * @param local the Vert.x that is not in the cluster, on which the future completes when the process is in it, and
     *     one of whose event loops all sessions use
     */
    public synchronized Future<Void> start(Vertx local) {
        checkNotStarted();
        started = true;
        return completeOn(local.getOrCreateContext(), supervisor.start(new SessionFactory(environment, local)));
    }

    /** Leaves the cluster for good. */
    public synchronized Future<Void> stop(Vertx local) {
        return started ? completeOn(local.getOrCreateContext(), supervisor.stop()) : Future.succeededFuture();
    }

    /** A session that is registered in the cluster has to know all its inboxes: registering later takes seconds. */
    private void checkNotStarted() {
        if (started) {
            throw new IllegalStateException("the link has been started");
        }
    }

    /** What a thread of the link completes goes on where it belongs. */
    private static Future<Void> completeOn(Context context, Future<Void> future) {
        Promise<Void> promise = Promise.promise();
        future.onComplete(result -> context.runOnContext(turn -> promise.handle(result)));
        return promise.future();
    }

    // ---------------------------------------------------------------- while it runs

    @Override
    public boolean send(String address, Buffer batch) {
        return send(address, batch, () -> {});
    }

    @Override
    public boolean send(String address, Buffer batch, Runnable onWritten) {
        return supervisor
                .session()
                .filter(session -> session.send(address, batch, onWritten))
                .isPresent();
    }

    @Override
    public void publish(String topic, Buffer body) {
        supervisor.session().ifPresent(session -> session.publish(topic, body));
    }

    /**
     * Finds out the way to an address before it is needed: the first message there waits for a look into the cluster's
     * tables. Nobody is handed anything.
     */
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

    /** The present session; none between two stays in the cluster. */
    public Optional<String> session() {
        return supervisor.session().map(ClusterSession::id);
    }

    /** Where others reach a desk now. */
    public Optional<String> address(String endpoint) {
        return supervisor.session().map(session -> session.address(endpoint));
    }

    /** How many processes Hazelcast counts, this one included; it notices seconds later than the roster. */
    public int memberCount() {
        return supervisor.session().map(ClusterSession::memberCount).orElse(0);
    }

    /** Has the present session replaced by another, as if the process had been frozen. */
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

    /** What went over the link, over all sessions. Any thread may count and read. */
    public static final class Counters {
        private final LongAdder sent = new LongAdder();
        private final LongAdder received = new LongAdder();
        private final LongAdder dropped = new LongAdder();
        private final LongAdder sessions = new LongAdder();

        void countSent() {
            sent.increment();
        }

        void countReceived() {
            received.increment();
        }

        void countDropped() {
            dropped.increment();
        }

        void countSession() {
            sessions.increment();
        }

        /** Messages handed to the event bus. */
        public long sent() {
            return sent.sum();
        }

        /** Messages handed to an inbox. */
        public long received() {
            return received.sum();
        }

        /** Messages that came too late, were none of ours, or found their inbox full. */
        public long dropped() {
            return dropped.sum();
        }

        /** Stays in the cluster so far: each above the first is a return after a freeze or a fault. */
        public long sessions() {
            return sessions.sum();
        }
    }

    /** Is told of a process' stays in the cluster, in order, on the link's own threads: it must not block. */
    public interface Listener {
        /** The process is in the cluster: its inboxes are there, and whoever is told of this session may write to it. */
        void onSessionStarted(String session);

        /** The session is over. Nothing that is sent to it from now on arrives. A new one is being made. */
        void onSessionEnded(String session);

        /** The process of this other session seems to have ended. If it has not, it will be heard again. */
        void onNodeExited(String session);

        /**
         * Coming back has failed again and again, or hangs. Attempts go on, but it is better to end the process with
         * {@link ClusterConnection#REJOIN_FAILED_EXIT_CODE} as its exit code, and to have it started anew.
         */
        void onRejoinFailed(String reason);
    }
}
