package io.trivet.transport.cluster;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node in the cluster. A single thread joins, waits for the session to end, leaves, and joins again. So a node
 * never has more than one session.
 */
final class SessionSupervisor implements ProcessFreezeDetector.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(SessionSupervisor.class);
    private static final long MIN_BACKOFF_MILLIS = 200;
    private static final long MAX_BACKOFF_MILLIS = 3_000;
    private static final int MAX_BACKOFF_DOUBLINGS = 4;
    private static final int MAX_STARTUP_FAILURES = 3;

    private final ClusterSession.Environment environment;
    private final ClusterConnection.Listener listener;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final Promise<Void> firstJoined = Promise.promise();
    private final Promise<Void> stopped = Promise.promise();
    private volatile Optional<ClusterSession> session = Optional.empty();
    private volatile ClusterSession.Lifetime lifetime;
    private volatile long disconnectedSince;
    private volatile boolean rejoinFailureReported;
    private int failures;

    SessionSupervisor(ClusterSession.Environment environment, ClusterConnection.Listener listener) {
        this.environment = environment;
        this.listener = listener;
        this.lifetime = new ClusterSession.Lifetime(SessionId.ofNewProcess().toString(), 0);
    }

    /** Call this only once. The future completes when the first session has started. */
    Future<Void> start(SessionFactory factory) {
        environment.freezeDetector().start(this);
        Thread thread = new Thread(() -> run(factory), "trivet-session-supervisor");
        thread.setDaemon(true);
        // Without this thread the node can never rejoin, so its failure must be reported.
        thread.setUncaughtExceptionHandler((failedThread, bug) -> {
            LOG.error("The session supervisor crashed. The node must be restarted to rejoin the cluster.", bug);
            firstJoined.tryFail(bug);
            listener.onRejoinFailed("the session supervisor crashed: " + bug);
        });
        thread.start();
        return firstJoined.future();
    }

    /** Completes when the thread has finished. A join in progress is not interrupted. */
    Future<Void> stop() {
        stopping.countDown();
        lifetime.end("the node is stopping");
        return stopped.future();
    }

    void endSession(String reason) {
        lifetime.end(reason);
    }

    Optional<ClusterSession> session() {
        return session;
    }

    private boolean isStopping() {
        return stopping.getCount() == 0;
    }

    // ---------------------------------------------------------------- on the supervisor's thread

    private void run(SessionFactory factory) {
        while (!isStopping()) {
            lifetime = new ClusterSession.Lifetime(
                    SessionId.parse(lifetime.session()).next().toString(),
                    environment.freezeDetector().runningMillis());
            try {
                ClusterSession joined = factory.join(lifetime, failures > 0);
                useUntilEnded(joined);
                factory.leave(joined);
            } catch (JoinFailedException e) {
                onJoinFailed(e);
            }
        }
        environment.freezeDetector().stop();
        firstJoined.tryFail("The node was stopped before it joined the cluster");
        stopped.complete();
    }

    private void useUntilEnded(ClusterSession joined) {
        // If the process froze during the join, the session has already ended.
        if (!lifetime.hasEnded() && !isStopping()) {
            announce(joined);
        } else {
            lifetime.end("the node is stopping");
        }
        String reason = lifetime.awaitEnd();
        disconnectedSince = environment.freezeDetector().runningMillis();
        boolean announced = session.isPresent();
        session = Optional.empty();
        if (announced) {
            LOG.atInfo().addKeyValue("session", joined.id()).log("Left the cluster: {}", reason);
            listener.onSessionEnded(joined.id());
        }
    }

    private void announce(ClusterSession joined) {
        failures = 0;
        rejoinFailureReported = false;
        environment.counters().sessions().increment();
        session = Optional.of(joined);
        long millis = environment.freezeDetector().runningMillis() - lifetime.startedAtMillis();
        // Hazelcast starts alone if no node answers, and also if all nodes refuse this node's certificate.
        String message = joined.memberCount() > 1
                ? "Joined the cluster after {} ms"
                : "Started alone after {} ms, because no other node has accepted this node yet";
        LOG.atInfo().addKeyValue("session", joined.id()).log(message, millis);
        listener.onSessionStarted(joined.id());
        firstJoined.tryComplete();
    }

    private void onJoinFailed(JoinFailedException cause) {
        failures++;
        LOG.warn("{} (attempt {})", cause.getMessage(), failures);
        LOG.debug("Details of the failed join:", cause);
        boolean isStartup = !firstJoined.future().isComplete();
        if (isStartup && (cause.isPermanent() || failures >= MAX_STARTUP_FAILURES)) {
            stopping.countDown();
            firstJoined.tryFail(cause);
        } else {
            pause(Math.min(MAX_BACKOFF_MILLIS, MIN_BACKOFF_MILLIS << Math.min(failures, MAX_BACKOFF_DOUBLINGS)));
        }
    }

    private void pause(long millis) {
        try {
            if (stopping.await(millis, TimeUnit.MILLISECONDS)) {
                LOG.debug("Stopped while joining");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            stopping.countDown();
        }
    }

    // ---------------------------------------------------------------- on the freeze detector's thread

    @Override
    public void onFreeze(long millis) {
        lifetime.end("this process was frozen for " + millis + " ms");
    }

    @Override
    public void onTick() {
        session.filter(present -> !lifetime.hasEnded()).ifPresent(ClusterSession::checkHealth);
        // Read the session first. While a session exists, disconnectedSince still refers to the previous disconnection.
        boolean isDisconnected = session.isEmpty();
        long disconnectedMillis = environment.freezeDetector().runningMillis() - disconnectedSince;
        if (isDisconnected
                && firstJoined.future().isComplete()
                && disconnectedMillis > environment.timeouts().rejoinMillis()
                && !rejoinFailureReported) {
            rejoinFailureReported = true;
            String reason =
                    "could not rejoin the cluster for " + disconnectedMillis + " ms (" + failures + " failed attempts)";
            LOG.error("This node {}. Check the network and SEED_NODES.", reason);
            listener.onRejoinFailed(reason);
        }
    }
}
