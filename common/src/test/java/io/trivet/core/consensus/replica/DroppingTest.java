package io.trivet.core.consensus.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.Write;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DroppingTest {
    private static final int SELF = 0;
    private static final PartitionConfig CHANGE =
            new PartitionConfig(1, WorkerSet.of(1, 2, 3), WorkerSet.of(SELF, 2, 3));
    private static final Ballot OLD = Ballot.of(0, 1, 1);
    private static final Ballot NEW = Ballot.of(1, 1, 2);

    private final Acceptor acceptor = new Acceptor(0, SELF, new AcceptorState(OLD, 7, Optional.empty()));

    @Test
    void aPromiseThatIsNotDurableIsNotSpokenForWhenTheRowsAreDropped() {
        AcceptorDecision taken = acceptor.decide(new ReplicaRequest.Prepare(0, NEW, 9, CHANGE));
        assertInstanceOf(
                AcceptorDecision.Commit.class, taken, "to be told when it is durable, which it never becomes here");

        Write drop = acceptor.applyConfig(CHANGE.abortChange()).orElseThrow();

        assertEquals(NEW, drop.acceptorState().orElseThrow().promised(), "the promise is kept");
        AcceptorDecision read = acceptor.decide(new ReplicaRequest.Read(0, NEW, List.of(Bytes.utf8("k"))));
        assertEquals(new AcceptorDecision.Reply(new ReplicaResponse.Refused(NEW)), read);
    }
}
