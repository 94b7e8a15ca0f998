package io.trivet.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.data.Bytes;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LeaderClocksTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final long TIME = 1_800_000_000_000L;

    private final RpcClientFixture nodes = new RpcClientFixture();
    private final LeaderClocks clocks = new LeaderClocks(nodes.cluster, nodes.localNode.scheduler());

    @BeforeEach
    void letTheFirstWorkerLead() {
        nodes.lanes.get(0).verified.add(nodes.map.partitionOf(KEY.array()));
        nodes.network.advance(2_000);
    }

    @ParameterizedTest
    @CsvSource({"-60000, 0, 0, -60000", "60000, 0, 0, 0", "0, 60000, 0, 0", "0, -60000, 0, 0"})
    void theLeadersTimeCountsAsFarAsASecondVoterHasReachedIt(long leader, long second, long third, long expected) {
        read(0, TIME + leader);
        assertEquals(OptionalLong.empty(), clocks.timeOf(KEY));
        read(1, TIME + second);
        read(2, TIME + third);
        nodes.network.advance(500);
        assertEquals(OptionalLong.of(TIME + expected + 500), clocks.timeOf(KEY));
    }

    @Test
    void aSlowResponseChangesNothingButACorrectedClockDoes() {
        read(0, TIME);
        read(1, TIME);
        nodes.network.advance(2_000);
        Promise<Long> slow = Promise.promise();
        clocks.readIfDue(0, slow::future);
        nodes.network.advance(3_000);
        slow.complete(TIME + 2_000);
        assertEquals(OptionalLong.of(TIME + 5_000), clocks.timeOf(KEY));

        clocks.readIfDue(0, () -> Future.failedFuture("no response"));
        read(0, TIME);
        assertEquals(OptionalLong.of(TIME), clocks.timeOf(KEY));
    }

    private void read(int worker, long time) {
        clocks.readIfDue(worker, () -> Future.succeededFuture(time));
    }
}
