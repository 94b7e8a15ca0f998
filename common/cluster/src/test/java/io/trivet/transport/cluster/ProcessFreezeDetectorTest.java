package io.trivet.transport.cluster;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ProcessFreezeDetectorTest implements ProcessFreezeDetector.Listener {
    private final AtomicLong clock = new AtomicLong(5_000);
    private final ProcessFreezeDetector freezeDetector = new ProcessFreezeDetector(3_500, clock::get);
    private final BlockingQueue<Long> freezes = new LinkedBlockingQueue<>();

    /** These two queues pause the detector in every tick, so that the test decides when it reads the clock. */
    private final BlockingQueue<Long> ticks = new SynchronousQueue<>();

    private final BlockingQueue<String> permits = new LinkedBlockingQueue<>();

    @Override
    public void onFreeze(long millis) {
        freezes.add(millis);
    }

    @Override
    public void onTick() {
        try {
            ticks.put(freezeDetector.runningMillis());
            permits.take();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @AfterEach
    void stop() {
        freezeDetector.stop();
        permits.add("end");
        ticks.poll();
    }

    private long firstTick() throws InterruptedException {
        freezeDetector.start(this);
        return ticks.poll(30, SECONDS);
    }

    private long nextTick() throws InterruptedException {
        permits.add("go on");
        return ticks.poll(30, SECONDS);
    }

    @Test
    void reportsAFreeze() throws InterruptedException {
        firstTick();
        clock.addAndGet(10_000);
        assertTrue(freezeDetector.hasUnreportedFreeze(), "the detector has not ticked yet");
        nextTick();
        assertEquals(9_800, freezes.remove());
        assertFalse(freezeDetector.hasUnreportedFreeze());
    }

    @Test
    void ignoresAShortPause() throws InterruptedException {
        firstTick();
        clock.addAndGet(3_700);
        nextTick();
        assertTrue(freezes.isEmpty());
    }

    @Test
    void aFreezeDoesNotCountAsRunningTime() throws InterruptedException {
        long before = firstTick();
        clock.addAndGet(60_000);
        assertEquals(before + 400, nextTick());
    }

    @Test
    void survivesAThrowingListener() throws InterruptedException {
        freezeDetector.start(new ProcessFreezeDetector.Listener() {
            @Override
            public void onFreeze(long millis) {
                freezes.add(millis);
            }

            @Override
            public void onTick() {
                clock.addAndGet(10_000);
                throw new IllegalStateException("caused by the test");
            }
        });
        assertEquals(9_800, freezes.poll(30, SECONDS));
        assertEquals(9_800, freezes.poll(30, SECONDS), "the detector keeps running");
    }
}
