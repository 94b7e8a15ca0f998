package io.trivet.transport.message;

import static io.trivet.fixture.FixedValues.BALLOT;
import static io.trivet.fixture.FixedValues.LINEAGE;
import static io.trivet.fixture.FixedValues.OLDER_BALLOT;

import io.trivet.core.consensus.protocol.DamageReport;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import io.trivet.settings.HostPort;
import io.trivet.transport.message.Heartbeat.Role;
import io.trivet.transport.message.Heartbeat.Status;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class HeartbeatFormatTest {
    private static final Release RELEASE = new Release("2.1.0", 5, 6);

    private static final SampleFormat<Heartbeat> FORMAT =
            SampleFormat.ofBuffers(HeartbeatCodec::encode, HeartbeatCodec::decode);

    @Test
    void heartbeats() throws IOException {
        SampleFile file = new SampleFile("heartbeats");
        file.addEach(FORMAT, "role", Role.values(), role -> heartbeat(role, Status.HEALTHY, DiskLevel.OK));
        file.addEach(FORMAT, "status", Status.values(), status -> heartbeat(Role.WORKER, status, DiskLevel.OK));
        file.addEach(FORMAT, "disk", DiskLevel.values(), disk -> heartbeat(Role.WORKER, Status.HEALTHY, disk));
        file.add(
                SampleFormat.ofBuffers(HeartbeatCodec::encode, HeartbeatCodec::decodeHeader),
                "header-only",
                new Heartbeat.Header("w1", RELEASE, Optional.empty()));
        file.add(
                SampleFormat.ofBuffers(BusGreeting::encode, BusGreeting::decode),
                "greeting",
                new BusGreeting(Optional.of(new UUID(1, 2)), "session", new HostPort("192.0.2.1", 5801)));
        file.verify(Heartbeat.class);
    }

    private static Heartbeat heartbeat(Role role, Status status, DiskLevel disk) {
        Impairments impairments = new Impairments(true, false, Set.of(5, 300), disk, new DamageReport(300, 2, 1, true));
        return new Heartbeat(
                new Heartbeat.Node(role, "w1", "session", OptionalInt.of(3), 2, "http://w1:8000", "east", RELEASE),
                Optional.of(new Heartbeat.Cluster(new UUID(1, 2), 5)),
                Optional.of(LINEAGE),
                40,
                new Heartbeat.PartitionReport(
                        Map.of(-1, OLDER_BALLOT, 5, BALLOT),
                        Map.of(5, 6),
                        7,
                        8,
                        impairments,
                        WorkerSet.of(1),
                        WorkerSet.of(2, 4)),
                new Heartbeat.StoreReport(status, "reason", 900, 10, 11),
                12,
                13);
    }
}
