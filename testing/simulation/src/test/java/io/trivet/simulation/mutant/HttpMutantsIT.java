package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.trivet.http.HttpLoad;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Shows that {@link HttpLoad} finds leaks in the HTTP layer, which the simulation does not have. */
final class HttpMutantsIT {
    private static final int MAX_SEEDS = 60;

    private static final List<Leak> LEAKS = List.of(
            new Leak(
                    "a failed fetch keeps the memory for its response",
                    "http-request-memory",
                    in("ClusterCalls")
                            .replace(".andThen(done -> ticket.release());", ".onSuccess(done -> ticket.release());")),
            new Leak(
                    "a failed request for a lock stays among the waiters",
                    "lock.waiters",
                    in("AcquireRequest").replace("result.future().andThen(", "result.future().onSuccess(")),
            new Leak(
                    "a request that waits in vain keeps its place in the queue",
                    "http-queue",
                    in("RequestQueue").insertBefore("places.add(turn.name().text(), -", "if (mayStart)")));

    /** @param leaked what the check at rest must find in use */
    private record Leak(String name, String leaked, SourcePatch patch) {}

    /** The mutants run at the same time, because each spends most of its time waiting for a rest that never comes. */
    @TestFactory
    List<DynamicTest> theLoadFindsEachLeak() {
        return LEAKS.stream()
                .map(leak -> {
                    FutureTask<String> failure = new FutureTask<>(() -> firstFailure(leak.patch));
                    new Thread(failure).start();
                    return dynamicTest(
                            leak.name, () -> assertTrue(failure.get().contains(leak.leaked + "="), failure.get()));
                })
                .toList();
    }

    private static String firstFailure(SourcePatch patch) throws ReflectiveOperationException {
        Method run = new PatchedClassLoader(patch.compile())
                .loadClass(HttpLoad.class.getName())
                .getMethod("run", long.class);
        try {
            for (long seed = 1; seed <= MAX_SEEDS; seed++) {
                run.invoke(null, seed);
            }
            return "no seed has failed";
        } catch (InvocationTargetException failed) {
            System.out.println(failed.getCause().getMessage());
            return failed.getCause().getMessage();
        }
    }
}
