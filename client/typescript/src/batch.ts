import { setTimeout as sleep } from "node:timers/promises";
import { type CallOptions, check, checkOptions, type Conditions } from "./arguments.js";
import { backoffMs, MIN_RETRY_MS } from "./cluster.js";
import { isTemporary, localProblem, notDone, serverProblem, TrivetError } from "./errors.js";
import { WriteCertainty } from "./idempotency.js";
import { type Operation, OperationBuilder, postOperations, Results } from "./operations.js";
import type { Item } from "./wire.js";

const MAX_BATCH_OPERATIONS = 1_000;
const MAX_BATCH_BYTES = 1 << 20;

/** Some operations of a batch have failed. All others were applied. */
export class BatchError extends TrivetError {
  /** A `NotDoneError` or an `OutcomeUnknownError` for each key whose operation has failed. */
  readonly errors: ReadonlyMap<string, TrivetError>;
  readonly results: Results;

  constructor(errors: ReadonlyMap<string, TrivetError>, results: Results) {
    const detail = `${errors.size} of the batch's operations failed, and all others were applied. See 'errors'.`;
    super(localProblem("batch-failed", detail), detail, { cause: errors.values().next().value });
    this.errors = errors;
    this.results = results;
  }
}

interface PendingOperation {
  operation: Operation;
  write: WriteCertainty | undefined;
}

/** Sends any number of independent operations in few requests. A batch is not atomic. */
export class Batch extends OperationBuilder<Conditions> {
  protected readonly extraOptions = ["ifMatch", "ifAbsent"];

  /** Fails with a `BatchError` unless all operations succeed. */
  async execute(options: CallOptions = {}): Promise<Results> {
    checkOptions(options, ["signal"]);
    // Otherwise the retry of an operation could run after its successor.
    const keys = new Set(this.operations.map(({ key }) => key));
    check(keys.size === this.operations.length, "A batch can have only one operation for each key.");
    const results = new Results(false);
    const errors = new Map<string, TrivetError>();
    let pending = this.operations.map((operation) => ({
      operation,
      write: operation.op === "get" ? undefined : new WriteCertainty(this.cluster.keys),
    }));
    try {
      while (pending.length > 0) {
        const chunk = pending.slice(0, chunkLength(pending));
        await this.#run(chunk, options, (operation, outcome) => {
          keys.delete(operation.key);
          if (outcome instanceof TrivetError) errors.set(operation.key, outcome);
          else results.add(operation, outcome);
        });
        pending = pending.slice(chunk.length);
      }
    } catch (error) {
      const failed = error instanceof TrivetError && !options.signal?.aborted;
      const problem = failed ? error.problem : localProblem("aborted", `The batch was aborted: ${error}`);
      for (const { operation, write } of pending) {
        if (keys.has(operation.key)) errors.set(operation.key, write?.toError(problem) ?? notDone(problem));
      }
    }
    if (errors.size > 0) throw new BatchError(errors, results);
    return results;
  }

  /** Retries each operation on its own, until all have an outcome. Throws if a whole request fails. */
  async #run(
    pending: PendingOperation[],
    { signal }: CallOptions,
    finish: (operation: Operation, outcome: Item | TrivetError) => void,
  ): Promise<void> {
    const deadline = performance.now() + this.cluster.timeoutMs;
    for (let round = 1; pending.length > 0; round++) {
      const { items, date, node } = await this.#send(pending, round, deadline, signal);
      const pauseMs = backoffMs(round);
      const hasTime = performance.now() + pauseMs + MIN_RETRY_MS < deadline;
      const retries: PendingOperation[] = [];
      for (const [index, { operation, write }] of pending.entries()) {
        const item = items[index]!;
        if (item.status! < 300 || item.status === 404) {
          finish(operation, item);
          continue;
        }
        const problem = serverProblem(item.status!, item.problem);
        if (isTemporary(problem)) node.demote();
        // A get has the status 413 if the response is full.
        const canRetry = write?.recover(problem, date) ?? (isTemporary(problem) || problem.status === 413);
        if (canRetry && hasTime) retries.push({ operation, write });
        else finish(operation, write?.toError(problem) ?? notDone(problem));
      }
      pending = retries;
      if (pending.length > 0) await sleep(pauseMs);
    }
  }

  async #send(pending: PendingOperation[], round: number, deadline: number, signal: AbortSignal | undefined) {
    const operations = pending.map(({ operation, write }) => ({ ...operation, idempotency_key: write?.key }));
    const call = { ...postOperations("/v1/batch", operations), headers: { "idempotency-key": undefined } };
    if (round > this.cluster.nodes.length) call.kind = "slow";
    const whole = new WriteCertainty(this.cluster.keys);
    try {
      return await this.cluster.call({ ...call, write: whole, deadline, signal });
    } finally {
      for (const { write } of pending) if (write && whole.inDoubt) write.inDoubt = true;
    }
  }
}

function chunkLength(pending: PendingOperation[]): number {
  let bytes = 0;
  for (const [index, { operation }] of pending.entries()) {
    bytes += Buffer.byteLength(JSON.stringify(operation));
    if (index === MAX_BATCH_OPERATIONS || (bytes > MAX_BATCH_BYTES && index > 0)) return index;
  }
  return pending.length;
}
