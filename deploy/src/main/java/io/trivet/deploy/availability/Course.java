package io.trivet.deploy.availability;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** A round while it lasts. */
final class Course {
    /** One that has just woken up may call itself ready before it has noticed anything. */
    private static final long STEADY = TimeUnit.SECONDS.toNanos(1);

    private final FaultTarget.Fault fault;
    private final RoundRecorder recorder;
    private final Map<FaultTarget.EntryPoint, Long> readySince = new ConcurrentHashMap<>();
    private long broken = Long.MAX_VALUE;
    private long mended = Long.MAX_VALUE;

    Course(FaultTarget.Fault fault, RoundRecorder recorder) {
        this.fault = fault;
        this.recorder = recorder;
    }

    FaultTarget.Fault fault() {
        return fault;
    }

    long origin() {
        return recorder.origin();
    }

    void breaks(long now) {
        broken = now;
        fault.offline().forEach(at -> recorder.markOffline(at, now));
    }

    void mends(long now) {
        mended = now;
    }

    boolean isBroken() {
        return broken < Long.MAX_VALUE;
    }

    boolean isMended() {
        return mended < Long.MAX_VALUE;
    }

    /** An entry point that was away, as it says itself. */
    void heard(FaultTarget.EntryPoint at, boolean ready, long now) {
        if (!ready) {
            readySince.remove(at);
        } else if (now - readySince.computeIfAbsent(at, first -> now) >= STEADY) {
            recorder.markOnline(at, now);
        }
    }

    FaultRound at(long now) {
        FaultRound.Times times =
                new FaultRound.Times(recorder.origin(), Math.min(broken, now), Math.min(mended, now), now);
        return new FaultRound(
                fault.description(), fault.kind(), times, recorder.timelines(), recorder.stalls(), recorder.slowDisk());
    }
}
