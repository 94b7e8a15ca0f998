package io.trivet.shareddata;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.client.TrivetClientOptions;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetExtension;
import io.vertx.core.Future;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.test.fakecluster.FakeClusterManager;
import io.vertx.tests.shareddata.ClusteredAsyncMapTest;
import io.vertx.tests.shareddata.ClusteredAsynchronousLockTest;
import io.vertx.tests.shareddata.ClusteredSharedCounterTest;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.runner.Description;
import org.junit.runner.JUnitCore;
import org.junit.runner.Request;
import org.junit.runner.Result;

/** Runs the JUnit 4 tests that Vert.x has for shared data, and checks that each of them calls Trivet. */
@ExtendWith(TrivetExtension.class)
final class VertxSuitesIT {
    /** These tests check arguments or local data, so Vert.x reads and writes nothing through a cluster manager. */
    private static final String LOCAL_TESTS = ".*(Null|Invalid|IllegalArguments|GetLocal).*|evictTimedOutWaiters";

    private static final AtomicInteger CALLS = new AtomicInteger();
    private static final AtomicInteger TEST_NUMBER = new AtomicInteger();
    private static final AtomicReference<TrivetCluster> CLUSTER = new AtomicReference<>();

    @BeforeAll
    static void remember(TrivetCluster cluster) {
        CLUSTER.set(cluster);
    }

    @TestFactory
    Stream<DynamicTest> maps() {
        return testsOf(MapSuite.class);
    }

    @TestFactory
    Stream<DynamicTest> counters() {
        return testsOf(CounterSuite.class);
    }

    @TestFactory
    Stream<DynamicTest> locks() {
        return testsOf(LockSuite.class);
    }

    private static Stream<DynamicTest> testsOf(Class<?> suite) {
        return Request.aClass(suite).getRunner().getDescription().getChildren().stream()
                .map(Description::getMethodName)
                .map(name -> DynamicTest.dynamicTest(name, () -> run(suite, name)));
    }

    private static void run(Class<?> suite, String name) {
        TEST_NUMBER.incrementAndGet();
        CALLS.set(0);
        Result result = new JUnitCore().run(Request.method(suite, name));
        if (!result.wasSuccessful()) {
            throw new AssertionError(
                    name + " failed", result.getFailures().get(0).getException());
        }
        assertEquals(1, result.getRunCount() - result.getAssumptionFailureCount(), name + " must run");
        assertEquals(!name.matches(LOCAL_TESTS), CALLS.get() > 0, name + " calls Trivet");
    }

    /** With a load balancer, the client makes no calls in the background that could count. */
    private static ClusterManager manager() {
        TrivetClientOptions counting = CLUSTER.get()
                .clientOptions()
                .setTimeout(Duration.ofSeconds(30))
                .setLoadBalancer(true)
                .setTokenSupplier(() -> Future.succeededFuture("call-" + CALLS.incrementAndGet()));
        return new TrivetClusterManager(
                new FakeClusterManager(),
                counting,
                new SharedDataOptions().setPrefix(TEST_NUMBER + "/").setAllowedClasses("io.vertx.tests.**"));
    }

    public static final class MapSuite extends ClusteredAsyncMapTest {
        @Override
        protected ClusterManager getClusterManager() {
            return manager();
        }
    }

    public static final class CounterSuite extends ClusteredSharedCounterTest {
        @Override
        protected ClusterManager getClusterManager() {
            return manager();
        }
    }

    /** Also enables the two tests that Vert.x leaves to real cluster managers. */
    public static final class LockSuite extends ClusteredAsynchronousLockTest {
        @Override
        protected ClusterManager getClusterManager() {
            return manager();
        }

        @org.junit.Test
        @Override
        public void testLockReleasedForClosedNode() throws Exception {
            super.testLockReleasedForClosedNode();
        }

        @org.junit.Test
        @Override
        public void testLockReleasedForKilledNode() throws Exception {
            super.testLockReleasedForKilledNode();
        }
    }
}
