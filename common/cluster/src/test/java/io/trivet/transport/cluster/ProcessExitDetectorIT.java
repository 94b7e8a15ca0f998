package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.trivet.settings.HostPort;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Starts three Hazelcast members, and lets the first one watch the others. */
@Timeout(60)
@ExtendWith(VertxExtension.class)
final class ProcessExitDetectorIT {
    private final List<HostPort> endpoints = new ArrayList<>();
    private final List<HazelcastInstance> members = new ArrayList<>();
    private final BlockingQueue<String> ended = new LinkedBlockingQueue<>();

    @BeforeEach
    void startThree(Vertx vertx) throws Exception {
        for (int i = 0; i < 3; i++) {
            endpoints.add(new HostPort("127.0.0.1", ClusterTestPorts.choose()));
        }
        for (int i = 0; i < 3; i++) {
            members.add(start(i));
        }
        ProcessExitDetector.watch(members.get(0), vertx.getOrCreateContext(), ended::add);
    }

    private HazelcastInstance start(int number) throws Exception {
        ClusterSettings settings = new ClusterSettings(
                "test",
                "127.0.0.1",
                endpoints.get(number).port(),
                endpoints,
                0,
                Duration.ofSeconds(5),
                ClusterTlsSettings.DEFAULT);
        return Hazelcast.newHazelcastInstance(HazelcastConfigFactory.create(
                settings,
                AdvertisedAddress.resolve("127.0.0.1"),
                "session-" + number,
                NodeDiscoveryIT.FIRST_ATTEMPT,
                event -> {}));
    }

    @AfterEach
    void stopAll() {
        members.forEach(member -> member.getLifecycleService().terminate());
    }

    /** The connection closes before the exit, so a false report would come first. */
    @Test
    void reportsAnExitButNotALostConnection() throws Exception {
        HazelcastInternals.node(members.get(0)).getServer().getConnections().stream()
                .filter(connection -> id(1).equals(connection.getRemoteUuid()))
                .toList()
                .forEach(connection -> connection.close("caused by the test", null));
        members.get(2).getLifecycleService().terminate();
        assertEquals("session-2", ended.poll(30, TimeUnit.SECONDS));
    }

    private UUID id(int number) {
        return members.get(number).getCluster().getLocalMember().getUuid();
    }
}
