import io.trivet.api.*;
import io.trivet.blocking.*;
import io.trivet.client.TrivetClientOptions;
import io.trivet.junit5.*;
import io.trivet.shareddata.TrivetClusterManager;
import io.trivet.shedlock.TrivetLockProvider;
import io.trivet.spring.TrivetConfigChangedEvent;
import io.vertx.core.Vertx;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.time.Duration;
import java.util.*;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.context.event.EventListener;

abstract class Frame {
    record Price() {}
    interface ShopSettings { String getGreeting(); }

    Trivet trivet;
    Lease lease;
    Runnable server;
    ShopSettings settings;
    String id, report;
    long score;

    abstract Price loadPrice(String id);
    abstract void runJob(long fencingNumber);
    abstract void stopJob(Object reason);

    // SNIPPET
}
