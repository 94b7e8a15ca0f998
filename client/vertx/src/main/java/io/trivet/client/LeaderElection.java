package io.trivet.client;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Chooses one leader among the instances of your application. Candidates lead in the order of their arrival. */
public interface LeaderElection {
    /**
     * Waits for the leadership. Release the lease to resign. After a lost lease, call this method again.
     *
     * @param candidate the text that observers see, such as your address; up to 512 characters
     */
    LockRequest campaign(String candidate);

    /** Reads the current leader, if there is one. */
    Future<Optional<String>> leader();

    /**
     * Reports the current leader, and then each new one. The argument is empty while nobody leads. Reports can be late
     * and can skip short terms, so only {@link Lease#isHeld()} tells you that you lead.
     */
    Future<Observation> observe(Handler<Optional<String>> observer);

    /** A running {@link #observe}. */
    interface Observation {
        /** Succeeds when you close the observation or the client. Fails if your user loses access. */
        Future<@Nullable Void> ended();

        /** Stops the reports. */
        void close();
    }
}
