package io.trivet.transport.message;

import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.watch.ChangeBatch;
import java.util.List;
import java.util.Optional;

/** What a desk answers. Which question it answers is told by the future that carries it. */
public sealed interface RpcResponse {
    record FromReplica(ReplicaResponse response) implements RpcResponse {}

    record Executed(OperationResponse outcome) implements RpcResponse {}

    record NewestMap(Optional<ClusterMap> map) implements RpcResponse {}

    record Lineage(Optional<DatabaseLineage> lineage) implements RpcResponse {}

    record Ok() implements RpcResponse {}

    /**
     * @param hasMore whether there are keys after the last one
     * @param unservedPartitions the partitions for which this desk cannot speak
     */
    record KeyPage(List<ListedKey> items, boolean hasMore, List<Integer> unservedPartitions) implements RpcResponse {}

    /**
     * What became of an order.
     *
     * @param mapVersion of the map that holds it, when it is done
     * @param reason a sentence, when it is not
     */
    record CommandResult(Status status, long mapVersion, String reason) implements RpcResponse {
        /** The three kinds of answer there are, and that it must not be done. */
        public enum Status {
            DONE,
            REFUSED,
            NOT_STARTED,
            UNKNOWN
        }
    }

    record PolledChanges(ChangeBatch changes) implements RpcResponse {}

    record StoredRow(Optional<Row> row) implements RpcResponse {}

    /** There is no answer, and this is why. Whoever asked gets it as a {@code RpcException}. */
    record Failed(String reason) implements RpcResponse {}

    /**
     * A key of a list, which holds a value.
     *
     * @param size of the value, in bytes
     * @param value if it was asked for
     */
    record ListedKey(
            Bytes key,
            Stamp etag,
            long version,
            long expiresAt,
            long writtenAt,
            String contentType,
            int size,
            Optional<Bytes> value) {
        public static ListedKey of(Bytes key, KeyState state, KeyState.Content.Value content, boolean withValue) {
            return new ListedKey(
                    key,
                    state.etag(),
                    state.version(),
                    state.expiresAt(),
                    state.writtenAt(),
                    content.mediaType(),
                    content.bytes().length(),
                    withValue ? Optional.of(content.bytes()) : Optional.empty());
        }
    }
}
