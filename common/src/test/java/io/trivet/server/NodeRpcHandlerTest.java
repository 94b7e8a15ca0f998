package io.trivet.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.bus.Question;
import io.trivet.bus.Response;
import io.trivet.bus.Sender;
import io.trivet.bus.Standing;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.membership.MembershipSamples;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class NodeRpcHandlerTest {
    private final ClusterMapTracker maps = new ClusterMapTracker();
    private final Memory memory = new Memory();
    private final NodeRpcHandler desk = new NodeRpcHandler(maps, memory, AdminCommandHandler::rejectAll);
    private final Sender somebody =
            new Sender("somebody", new Standing(Optional.of(MembershipSamples.lineage(1, 2, 3)), 0));

    private Future<Response> ask(Question question) {
        return desk.on(somebody, question);
    }

    @Test
    void theNewestMapIsTold() {
        assertEquals(
                new Response.Map(Optional.empty()),
                ask(new Question.NewestMap()).result());
        ClusterMap map = MembershipSamples.map(4);
        maps.offer(map);
        assertEquals(
                new Response.Map(Optional.of(map)),
                ask(new Question.NewestMap()).result());
    }

    @Test
    void whatWasHeardOfADatabaseIsTestified() {
        Question testify = new Question.Testify(MembershipSamples.identity(1));
        assertEquals(new Response.Testimony(Optional.empty()), ask(testify).result());
        desk.heard(somebody);
        assertEquals(
                new Response.Testimony(Optional.of(MembershipSamples.lineage(1, 2, 3))),
                ask(testify).result());
    }

    @Test
    void whoDoesNotKnowYetWhatItHasSeenDoesNotSayThatItWasNothing() {
        memory.loaded = false;
        assertTrue(ask(new Question.Testify(MembershipSamples.identity(1))).failed());
    }

    @Test
    void whoIsGivenUpIsPassedOnIfItIsOfThisCluster() {
        List<UUID> lost = List.of(MembershipSamples.identity(1));
        ask(new Question.GivenUp(MembershipSamples.CLUSTER, lost));
        maps.offer(MembershipSamples.map(4));
        ask(new Question.GivenUp(new UUID(6, 6), lost));
        assertEquals(List.of(), memory.givenUp);
        assertEquals(
                new Response.Ok(),
                ask(new Question.GivenUp(MembershipSamples.CLUSTER, lost)).result());
        assertEquals(lost, memory.givenUp);
    }

    @Test
    void itIsThereAndAnswersNothingThatALaneIsFor() {
        assertEquals(new Response.Ok(), ask(new Question.Ping()).result());
        assertTrue(ask(new Question.Lead(1)).failed());
    }

    private static final class Memory implements LineageSource {
        private final Map<UUID, DatabaseLineage> seen = new HashMap<>();
        private boolean loaded = true;
        private List<UUID> givenUp = List.of();

        @Override
        public Standing senderState() {
            return Standing.NONE;
        }

        @Override
        public Future<Optional<DatabaseLineage>> latestLineage(UUID identity) {
            return loaded
                    ? Future.succeededFuture(Optional.ofNullable(seen.get(identity)))
                    : Future.failedFuture("not started yet");
        }

        @Override
        public void recordLineage(DatabaseLineage life) {
            seen.put(life.identity(), life);
        }

        @Override
        public void markLost(List<UUID> databases) {
            givenUp = databases;
        }
    }
}
