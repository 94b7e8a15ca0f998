package io.trivet.transport.message;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowSummary;
import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowSamples;
import io.trivet.core.data.StoredDecision;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Generates random messages of the consensus protocol. */
public class ProtocolSamples extends RowSamples {
    public ProtocolSamples(long seed) {
        super(seed);
    }

    public List<Supplier<? extends ReplicaRequest<?>>> replicaRequests() {
        return List.of(
                () -> new ReplicaRequest.Prepare(partition(), ballot(), random.nextLong(), config()),
                () -> new ReplicaRequest.Accept(partition(), ballot(), listOf(4, this::entry)),
                () -> new ReplicaRequest.Read(partition(), ballot(), listOf(4, this::bytes)),
                () -> new ReplicaRequest.Confirm(
                        Stream.concat(Stream.of(partitionBallot()), listOf(3, this::partitionBallot).stream())
                                .toList()),
                () -> new ReplicaRequest.Purge(partition(), ballot(), bytes(), stamp()),
                () -> new ReplicaRequest.Digest(partition(), ballot(), bytes(), limit()),
                () -> new ReplicaRequest.CheckRange(partition(), ballot(), bytes(), limit()),
                () -> new ReplicaRequest.ReadRange(partition(), ballot(), bytes(), limit()),
                () -> new ReplicaRequest.Settle(partition(), ballot(), number()),
                () -> new ReplicaRequest.ReadStamp(partition(), ballot(), Bytes.utf8("k")),
                () -> new ReplicaRequest.ListKeys(partition(), ballot(), selection(), limit()),
                () -> new ReplicaRequest.ProbeLeader(partition(), random.nextBoolean()));
    }

    public List<Supplier<? extends ReplicaResponse>> replicaResponses() {
        return List.of(
                () -> new ReplicaResponse.Promised(ballot()),
                () -> new ReplicaResponse.Refused(ballot()),
                () -> new ReplicaResponse.WrongEpoch(optional(this::config)),
                () -> new ReplicaResponse.Accepted(listOf(4, random::nextBoolean)),
                () -> new ReplicaResponse.Rows(listOf(4, () -> optional(this::row))),
                () -> new ReplicaResponse.Confirmed(listOf(3, this::partitionBallot)),
                ReplicaResponse.Purged::new,
                () -> new ReplicaResponse.RangeDigest(
                        random.nextLong(), Optional.of(bytes()).filter(last -> random.nextBoolean())),
                () -> new ReplicaResponse.RowPage(listOf(3, () -> new Row.Entry(bytes(), row())), random.nextBoolean()),
                () -> new ReplicaResponse.Position(number()),
                () -> new ReplicaResponse.Stamp(Optional.of(stamp())),
                () -> new ReplicaResponse.Unreadable(Bytes.utf8("k")),
                () -> new ReplicaResponse.KeyPage(listOf(4, this::rowSummary), random.nextBoolean()),
                () -> new ReplicaResponse.Leading(ballot()),
                ReplicaResponse.NotLeading::new);
    }

    private ReplicaRequest.PartitionBallot partitionBallot() {
        return new ReplicaRequest.PartitionBallot(partition(), ballot());
    }

    protected KeySpan span() {
        return random.nextBoolean()
                ? KeySpan.of(bytes(), bytes())
                : new KeySpan(
                        bytes(),
                        bytes(),
                        bytes(),
                        random.nextBoolean(),
                        bytes(),
                        bytes(),
                        false,
                        random.nextInt(1_000));
    }

    private RowSummary rowSummary() {
        return new RowSummary(bytes(), stamp(), random.nextBoolean(), number());
    }

    private KeySelection selection() {
        return oneOf(List.of(
                () -> new KeySelection.All(bytes()),
                () -> new KeySelection.Unsettled(bytes()),
                () -> new KeySelection.Due(number(), number(), bytes())));
    }

    private int limit() {
        return 1 + random.nextInt(5_000);
    }

    /** The deadline is 0 because it is not encoded. */
    public OperationRequest operationRequest() {
        return new OperationRequest(partition(), operation(), random.nextBoolean(), random.nextBoolean(), 0, number());
    }

    public List<Supplier<? extends OperationOutcome>> outcomes() {
        Reason[] reasons = Reason.values();
        return List.of(
                () -> new OperationOutcome.Done(reply()),
                () -> new OperationOutcome.Found(optional(this::row)),
                () -> new Rejected(
                        reasons[random.nextInt(reasons.length)],
                        random.nextInt(300) - 1,
                        id(),
                        random.nextBoolean() ? "" : "memory"),
                () -> new OperationOutcome.TooLarge(1 << 20),
                () -> new StepReply.Observed(
                        number(),
                        natural() - 1,
                        natural(),
                        optional(this::row),
                        stamp(),
                        optional(this::reply),
                        number()),
                () -> new StepReply.Ended(
                        StepReply.Fate.values()[random.nextInt(StepReply.Fate.values().length)],
                        optional(() -> new StoredDecision(stamp(), decision()))),
                OperationOutcome.Unknown::new);
    }

    public OperationResponse operationOutcome() {
        return new OperationResponse(oneOf(outcomes()), number());
    }
}
