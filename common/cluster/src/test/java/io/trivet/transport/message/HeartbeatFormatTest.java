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
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class HeartbeatFormatTest {
    private static final Release RELEASE = new Release("1.1.0", 1, 2);
    private static final Impairments IMPAIRED =
            new Impairments(true, false, Set.of(5, 300), DiskLevel.FULL, new DamageReport(300, 2, 1, false));
    private static final SampleFormat<Heartbeat> FORMAT =
            SampleFormat.ofBuffers(HeartbeatCodec::encode, HeartbeatCodec::decode);

    @Test
    void heartbeats() throws IOException {
        SampleFile file = new SampleFile(1, "heartbeats");
        file.addEach(FORMAT, "role", Heartbeat.Role.values(), role -> heartbeat(role, Heartbeat.Status.HEALTHY));
        file.addEach(FORMAT, "status", Heartbeat.Status.values(), status -> heartbeat(Heartbeat.Role.WORKER, status));
        file.add(
                SampleFormat.ofBuffers(HeartbeatCodec::encode, HeartbeatCodec::decodeHeader),
                "header-only",
                new Heartbeat.Header("w1", RELEASE, Optional.empty()));
        List.of(DiskLevel.values()).forEach(file::leaveToLaterVersion);
        file.leaveToLaterVersion(IMPAIRED);
        file.verify(Heartbeat.class);
    }

    @Test
    void impairmentsAndGreetings() throws IOException {
        SampleFile file = new SampleFile(3, "heartbeats");
        file.add(
                FORMAT,
                "impaired",
                heartbeat(Heartbeat.Role.WORKER, Heartbeat.Status.HEALTHY, IMPAIRED, WorkerSet.of(1, 2)));
        file.addEach(
                FORMAT,
                "disk",
                DiskLevel.values(),
                disk -> heartbeat(
                        Heartbeat.Role.WORKER,
                        Heartbeat.Status.HEALTHY,
                        new Impairments(true, false, Set.of(), disk, DamageReport.NONE),
                        WorkerSet.empty()));
        file.add(
                SampleFormat.ofBuffers(BusGreeting::encode, BusGreeting::decode),
                "greeting",
                new BusGreeting(Optional.of(new UUID(1, 2)), "session", new HostPort("192.0.2.1", 5801)));
        file.verify();
    }

    @Test
    void workersBehindAndDatabasesSetAside() throws IOException {
        SampleFile file = new SampleFile(4, "heartbeats");
        file.add(
                FORMAT,
                "behind",
                heartbeat(
                        Heartbeat.Role.WORKER,
                        Heartbeat.Status.HEALTHY,
                        Impairments.NONE,
                        WorkerSet.of(1),
                        WorkerSet.of(2, 4)));
        Impairments refilled = new Impairments(false, false, Set.of(), DiskLevel.OK, new DamageReport(0, 0, 0, true));
        file.add(
                FORMAT,
                "set-aside",
                heartbeat(Heartbeat.Role.WORKER, Heartbeat.Status.HEALTHY, refilled, WorkerSet.empty()));
        file.verify();
    }

    private static Heartbeat heartbeat(Heartbeat.Role role, Heartbeat.Status status) {
        return heartbeat(role, status, Impairments.NONE, WorkerSet.empty());
    }

    private static Heartbeat heartbeat(
            Heartbeat.Role role, Heartbeat.Status status, Impairments impairments, WorkerSet foundSlow) {
        return heartbeat(role, status, impairments, foundSlow, WorkerSet.empty());
    }

    private static Heartbeat heartbeat(
            Heartbeat.Role role,
            Heartbeat.Status status,
            Impairments impairments,
            WorkerSet foundSlow,
            WorkerSet foundBehind) {
        return new Heartbeat(
                new Heartbeat.Node(role, "w1", "session", OptionalInt.of(3), 2, "http://w1:8000", "east", RELEASE),
                Optional.of(new Heartbeat.Cluster(new UUID(1, 2), 1)),
                Optional.of(LINEAGE),
                40,
                new Heartbeat.PartitionReport(
                        Map.of(-1, OLDER_BALLOT, 5, BALLOT), Map.of(5, 6), 7, 8, impairments, foundSlow, foundBehind),
                new Heartbeat.StoreReport(status, "reason", 900, 10, 11),
                12,
                13);
    }
}
