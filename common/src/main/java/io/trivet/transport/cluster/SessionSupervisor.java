package io.trivet.transport.cluster;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a process in the cluster. One thread, one loop: join, wait until the stay is over, leave, and again. So there
 * is never more than one session, and never a question who makes the next one.
 */
final class SessionSupervisor implements ProcessFreezeDetector.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(SessionSupervisor.class);
    private static final long MIN_BACKOFF_MILLIS = 200;
    private static final long MAX_BACKOFF_MILLIS = 3_000;
    private static final int MAX_STARTUP_FAILURES = 3;

    private final SessionEnvironment environment;
    private final ClusterConnection.Listener listener;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final Promise<Void> firstJoined = Promise.promise();
    private final Promise<Void> stopped = Promise.promise();
    private volatile Optional<ClusterSession> session = Optional.empty();
    private volatile ClusterSession.Lifetime lifetime;
    private volatile long disconnectedSince;
    private volatile boolean rejoinFailureReported;
    private int failures;

    SessionSupervisor(SessionEnvironment environment, ClusterConnection.Listener listener) {
        this.environment = environment;
        this.listener = listener;
        this.lifetime = new ClusterSession.Lifetime(SessionId.ofNewProcess().toString(), 0);
    }

    /** To be called once. Completes when the process is in the cluster for the first time. */
    Future<Void> start(SessionFactory factory) {
        environment.freezeDetector().start(this);
        Thread thread = new Thread(() -> run(factory), "trivet-link");
        thread.setDaemon(true);
        // Without this thread the process would never come back, and nobody would know.
        thread.setUncaughtExceptionHandler((failedThread, bug) -> {
            LOG.error("The link has broken", bug);
            firstJoined.tryFail(bug);
            listener.onRejoinFailed("the link has broken: " + bug);
        });
        thread.start();
        return firstJoined.future();
    }

    /** Completes when nothing of the link is left; while it is joining that may take as long as Hazelcast takes. */
    Future<Void> stop() {
        stopping.countDown();
        lifetime.end("stopped");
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

    // ---------------------------------------------------------------- the loop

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
        firstJoined.tryFail("stopped");
        stopped.complete();
    }

    private void useUntilEnded(ClusterSession joined) {
        // A process that froze while it joined need not be announced.
        if (!lifetime.hasEnded() && !isStopping()) {
            announce(joined);
        } else {
            lifetime.end("stopped");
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
        environment.counters().countSession();
        session = Optional.of(joined);
        long millis = environment.freezeDetector().runningMillis() - lifetime.startedAtMillis();
        LOG.atInfo().addKeyValue("session", joined.id()).log("In the cluster after {} ms", millis);
        listener.onSessionStarted(joined.id());
        firstJoined.tryComplete();
    }

    private void onJoinFailed(JoinFailedException cause) {
        failures++;
        LOG.warn("{} (attempt {})", cause.getMessage(), failures);
        LOG.debug("The whole of it:", cause);
        boolean isStartup = !firstJoined.future().isComplete();
        if (isStartup && (cause.isPermanent() || failures >= MAX_STARTUP_FAILURES)) {
            stopping.countDown();
            firstJoined.tryFail(cause);
        } else {
            pause(Math.min(MAX_BACKOFF_MILLIS, MIN_BACKOFF_MILLIS << Math.min(failures, Integer.BYTES)));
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

    // ---------------------------------------------------------------- the watchdog's rounds

    @Override
    public void onFreeze(long millis) {
        lifetime.end("stood still for " + millis + " ms");
    }

    @Override
    public void onTick() {
        session.filter(present -> !lifetime.hasEnded()).ifPresent(ClusterSession::checkHealth);
        // To be read first: until the session has gone, awaySince is still that of the absence before.
        boolean isDisconnected = session.isEmpty();
        long disconnectedMillis = environment.freezeDetector().runningMillis() - disconnectedSince;
        if (isDisconnected
                && firstJoined.future().isComplete()
                && disconnectedMillis > environment.timeouts().rejoinMillis()
                && !rejoinFailureReported) {
            rejoinFailureReported = true;
            String reason = "out of the cluster for " + disconnectedMillis + " ms, " + failures + " attempts failed";
            LOG.error("Hopeless: {}", reason);
            listener.onRejoinFailed(reason);
        }
    }
}
