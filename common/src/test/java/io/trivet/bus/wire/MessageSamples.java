package io.trivet.bus.wire;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowSummary;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The protocol's messages, drawn at random. */
public class MessageSamples extends Samples {
    public MessageSamples(long seed) {
        super(seed);
    }

    public List<Supplier<? extends ReplicaRequest>> requests() {
        return List.of(
                () -> new ReplicaRequest.Prepare(partition(), ballot(), random.nextLong(), config()),
                () -> new ReplicaRequest.Accept(partition(), ballot(), some(4, this::entry)),
                () -> new ReplicaRequest.Read(partition(), ballot(), some(4, this::bytes)),
                () -> new ReplicaRequest.Confirm(Stream.concat(Stream.of(held()), some(3, this::held).stream())
                        .toList()),
                () -> new ReplicaRequest.Purge(partition(), ballot(), bytes(), stamp()),
                () -> new ReplicaRequest.Digest(partition(), ballot()),
                () -> new ReplicaRequest.ListKeys(partition(), ballot(), random.nextInt(257) - 1, bytes(), natural()),
                () -> new ReplicaRequest.ProbeLeader(partition(), random.nextBoolean()));
    }

    public List<Supplier<? extends ReplicaResponse>> answers() {
        return List.of(
                () -> new ReplicaResponse.Promised(ballot()),
                () -> new ReplicaResponse.Refused(ballot()),
                () -> new ReplicaResponse.WrongEpoch(perhaps(this::config)),
                () -> new ReplicaResponse.Accepted(some(4, random::nextBoolean)),
                () -> new ReplicaResponse.Rows(some(4, () -> perhaps(this::row))),
                () -> new ReplicaResponse.Confirmed(some(3, this::held)),
                ReplicaResponse.Purged::new,
                () -> new ReplicaResponse.Digests(some(20, random::nextLong)),
                () -> new ReplicaResponse.KeyPage(some(4, this::stamped), random.nextBoolean()),
                () -> new ReplicaResponse.Leading(ballot()),
                ReplicaResponse.NotLeading::new);
    }

    private ReplicaRequest.PartitionBallot held() {
        return new ReplicaRequest.PartitionBallot(partition(), ballot());
    }

    private RowSummary stamped() {
        return new RowSummary(bytes(), stamp(), random.nextBoolean(), number(), number(), natural());
    }

    /** Without a deadline, which does not travel. */
    public OperationRequest perform() {
        return new OperationRequest(partition(), operation(), random.nextBoolean(), random.nextBoolean(), 0, number());
    }

    public List<Supplier<? extends OperationOutcome>> outcomes() {
        Reason[] reasons = Reason.values();
        return List.of(
                () -> new OperationOutcome.Done(reply()),
                () -> new OperationOutcome.Found(perhaps(this::row)),
                () -> new Rejected(reasons[random.nextInt(reasons.length)], random.nextInt(300) - 1, id()),
                () -> new OperationOutcome.TooLarge(1 << 20),
                OperationOutcome.Unknown::new);
    }

    public OperationResponse performed() {
        return new OperationResponse(oneOf(outcomes()), number());
    }
}
