/**
 * The leader of a partition. {@link Leader} only puts together the parts in the packages beside this one.
 *
 * <ol>
 *   <li>{@code election} wins a ballot, and later confirms for reads that it still holds.
 *   <li>{@link OperationIntake} admits an operation, and finds its key in the {@code cache}.
 *   <li>{@code key} runs the operations of that key in order. It turns writes into a row with {@code apply}.
 *   <li>{@code key} replicates that row, records it in {@code tracking}, and responds.
 *   <li>{@code maintenance} repairs replicas from those records, and removes what has expired.
 * </ol>
 *
 * <p>A controller leads one partition too: see {@link ReplicatedClusterMap}.
 */
package io.trivet.core.consensus.leader;
