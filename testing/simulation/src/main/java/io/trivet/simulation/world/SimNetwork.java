package io.trivet.simulation.world;

import io.trivet.fixture.VirtualTime;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.SeededRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Loses, duplicates, delays and reorders messages. Each direction of a link can be cut separately. */
public final class SimNetwork {
    private static final int MAX_DELAY_MILLIS = 3_000;
    private static final int RELEASE_WINDOW_MILLIS = 600;

    private final VirtualTime time;
    private final SeededRandom random;
    private final RunProfile.Network profile;
    private final Set<Long> cutLinks = new HashSet<>();
    private final List<Runnable> heldUntilHealed = new ArrayList<>();
    private boolean isCalm;

    public SimNetwork(VirtualTime time, SeededRandom random, RunProfile.Network profile) {
        this.time = time;
        this.random = random;
        this.profile = profile;
    }

    /** May deliver the message twice. */
    public void send(int from, int to, Runnable deliver) {
        sendAtMostOnce(from, to, deliver);
        if (!isCalm && random.chance(profile.duplication())) {
            transmit(from, to, deliver, delay() + random.below(200));
        }
    }

    public void sendAtMostOnce(int from, int to, Runnable deliver) {
        if (isCalm || !random.chance(profile.loss())) {
            transmit(from, to, deliver, delay());
        }
    }

    private void transmit(int from, int to, Runnable deliver, long delay) {
        if (isCut(from, to)) {
            return;
        }
        Runnable arrive = () -> {
            if (!isCut(from, to)) {
                deliver.run();
            }
        };
        if (delay > MAX_DELAY_MILLIS) {
            heldUntilHealed.add(arrive);
        } else {
            time.schedule(delay, arrive);
        }
    }

    /** Usually a few milliseconds, sometimes seconds. A delay above the maximum holds the message until healing. */
    private long delay() {
        if (!isCalm && random.chance(profile.late())) {
            return random.oneIn(25)
                    ? MAX_DELAY_MILLIS + 1
                    : 30 + random.below(random.oneIn(3) ? MAX_DELAY_MILLIS - 30 : 400);
        }
        return 1 + random.below(profile.maxLatencyMillis());
    }

    public void cut(int from, int to) {
        cutLinks.add(link(from, to));
    }

    public void restoreLinks() {
        cutLinks.clear();
    }

    /** A calm network loses, repeats and delays no further message. */
    public void setCalm(boolean calm) {
        isCalm = calm;
    }

    /** Ends all network faults, and delivers the messages that were held back. */
    public void heal() {
        isCalm = true;
        restoreLinks();
        heldUntilHealed.forEach(arrive -> time.schedule(random.below(RELEASE_WINDOW_MILLIS), arrive));
        heldUntilHealed.clear();
    }

    private boolean isCut(int from, int to) {
        return !cutLinks.isEmpty() && cutLinks.contains(link(from, to));
    }

    private static long link(int from, int to) {
        return (long) from << 32 | to;
    }
}
