package io.trivet.client;

import io.trivet.api.LockOptions;
import io.trivet.blocking.BlockingLock;
import io.trivet.blocking.Trivet;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** A process of {@link LockContestIT}. Its only argument is the URL of the protected resource. */
final class LockContender {
    private LockContender() {}

    public static void main(String[] arguments) throws IOException {
        LockOptions options = new LockOptions().setLease(Duration.ofSeconds(LockContestIT.LEASE_SECONDS));
        BlockingLock lock = Trivet.create(System.getenv("TRIVET_URL")).lock("nightly", options);
        while (true) {
            long askedAt = System.currentTimeMillis();
            try (io.trivet.blocking.Lease lease = lock.acquire()) {
                for (String step : List.of("first", "last")) {
                    URI.create("%s/%s/%d/%d".formatted(arguments[0], step, lease.fencingNumber(), askedAt))
                            .toURL()
                            .openStream()
                            .close();
                }
            }
        }
    }
}
