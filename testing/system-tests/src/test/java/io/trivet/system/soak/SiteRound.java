package io.trivet.system.soak;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.system.chaos.ChaosFault;
import io.trivet.system.chaos.ChaosFaultGenerator;
import io.trivet.system.chaos.CheckedLoad;
import io.trivet.system.chaos.LoadPace;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.consul.SessionLoad;
import io.trivet.system.sites.SiteUnderTest;
import io.trivet.system.sites.SiteWriter;
import io.trivet.system.support.ProgressLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The clients of one site during one round of the soak. Each round has new clients, so their records stay small. */
public final class SiteRound implements AutoCloseable {
    /** Faults never kill these nodes, because a restart would hide a leak. */
    public static final List<String> SURVIVORS = List.of("c1", "w1");

    public static final String PREFIX = "chaos/";

    private final SiteUnderTest site;
    private final ProgressLog progress;
    private final CheckedLoad load;
    private final ChaosFaultGenerator faults;
    private final LockedCounter locks;
    private final ClientEventLoop sessionLoop = new ClientEventLoop();
    private final SessionLoad sessions;
    private final ShortWatches watches;
    private final SiteWriter writer;
    private final TimedCalls transactions;
    private final TimedCalls lists;

    /** Starts the clients. */
    public SiteRound(SiteUnderTest site, int round, Path logs, ProgressLog progress, SplittableRandom random)
            throws IOException {
        this.site = site;
        this.progress = progress;
        CheckedLoad.Options options = new CheckedLoad.Options(
                PREFIX + round + "/", LoadPace.GENTLE, site.access(), site::security, logs.resolve(site.name()));
        load = new CheckedLoad(site.cluster(), options, progress, random.split());
        faults = load.faults(Optional.empty(), random.split());
        load.start();
        locks = new LockedCounter(site.client());
        sessions = new SessionLoad(
                sessionLoop, site.access(), site.cluster().nodes(), PREFIX + "consul/", Duration.ofSeconds(1));
        watches = new ShortWatches(site.client());
        writer = new SiteWriter(site);
        transactions = TimedCalls.ofTransactions(site.client());
        lists = TimedCalls.ofLists(site.client());
    }

    /** Causes one fault and repairs it. */
    public void causeFault() {
        load.check();
        ChaosFault fault = Stream.generate(faults::next)
                .filter(next -> !(next.killsNode() && SURVIVORS.contains(next.target())))
                .findFirst()
                .orElseThrow();
        progress.log("%s: %s", site.name(), fault.text());
        fault.action().run();
    }

    public SiteWriter writer() {
        return writer;
    }

    /** @param time how long the faults have lasted */
    public void stop(Duration time) {
        assertTrue(load.hasCheckedEnough(time), "Too few transfers, reads or backups of the bank succeeded.");
        load.stop();
        progress.log("%s: %s.", site.name(), sessions.stopAndVerify());
        writer.stop();
        progress.log("%s; %s; %s.", writer, locks.stopAndVerify(), watches.stopAndVerify());
        progress.log("%s: %s; %s.", site.name(), transactions.stopAndVerify(), lists.stopAndVerify());
    }

    /** Both sites must have stopped and caught up. */
    public void verify() {
        // The sites purge tombstones after a second, so the comparison ignores them.
        progress.log("%s: %s.", site.name(), load.verify(false));
    }

    public void saveHistory() throws IOException {
        load.saveHistory();
    }

    @Override
    public void close() {
        sessions.close();
        sessionLoop.close();
        load.close();
    }
}
