import { setTimeout as sleep } from "node:timers/promises";
import { type CallOptions, check, checkOptions, checkRange, type Conditions, type Repeatable } from "./arguments.js";
import { backoffMs, MIN_RETRY_MS } from "./cluster.js";
import { isTemporary, localProblem, notDone, OutcomeUnknownError, serverProblem, TrivetError } from "./errors.js";
import { WriteCertainty } from "./idempotency.js";
import { type Operation, OperationBuilder, postOperations, Results } from "./operations.js";
import type { Item } from "./wire.js";

const MAX_BATCH_OPERATIONS = 1_000;
const MAX_BATCH_BYTES = 1 << 20;

/** Some operations of a batch have failed. All others were applied. */
export class BatchError extends TrivetError {
  /** The first `NotDoneError` or `OutcomeUnknownError` of each key that has one. */
  readonly errors: ReadonlyMap<string, TrivetError>;
  readonly results: Results;

  constructor(errors: ReadonlyMap<string, TrivetError>, results: Results) {
    const detail = `The batch has failed for ${errors.size} keys. Its other operations were applied. See 'errors'.`;
    super(localProblem("batch-failed", detail), detail, { cause: errors.values().next().value });
    this.errors = errors;
    this.results = results;
  }
}

interface PendingOperation {
  operation: Operation;
  write: WriteCertainty | undefined;
  outcome?: Item | TrivetError;
}

/** Sends any number of operations in few requests. A batch is not atomic. Operations on one key run in order. */
export class Batch extends OperationBuilder<Conditions & Repeatable> {
  protected readonly extraOptions = ["ifMatch", "ifAbsent", "idempotencyKey"];
  #executed = false;

  protected override add(operation: Operation, options?: Conditions & Repeatable): this {
    this.#checkNotExecuted();
    return super.add(operation, options);
  }

  #checkNotExecuted(): void {
    check(!this.#executed, "This batch was already executed. Create another batch.");
  }

  /** Sets a new expiry, and keeps the value and its ETag. */
  touch(key: string, ttlMs: number, options: Conditions & Repeatable = {}): this {
    checkOptions(options, this.extraOptions);
    return this.add({ op: "touch", key, ttl: `${checkRange("ttlMs", ttlMs, 1)}ms` }, options);
  }

  /** Fails with a `BatchError` unless all operations succeed. */
  async execute(options: CallOptions = {}): Promise<Results> {
    checkOptions(options, ["signal"]);
    this.#checkNotExecuted();
    const { operations } = this;
    const all: PendingOperation[] = operations.map((operation) => ({
      operation,
      write: operation.op === "get" ? undefined : new WriteCertainty(this.cluster.keys, operation.idempotency_key),
    }));
    this.#executed = true;
    try {
      for (const chunk of chunksOf(all)) await this.#run(chunk, options);
    } catch (error) {
      const failed = error instanceof TrivetError && !options.signal?.aborted;
      const problem = failed ? error.problem : localProblem("aborted", `The batch was aborted: ${error}`);
      for (const each of all) each.outcome ??= each.write?.toError(problem) ?? notDone(problem);
    }
    const outcomes = all.map(({ outcome }) => outcome!);
    const errors = new Map<string, TrivetError>();
    for (const { operation, outcome } of all) {
      if (outcome instanceof TrivetError && !errors.has(operation.key)) errors.set(operation.key, outcome);
    }
    if (errors.size > 0) throw new BatchError(errors, new Results(operations, outcomes));
    return new Results(operations, outcomes);
  }

  /** Retries each operation on its own, until all have an outcome. Throws if a whole request fails. */
  async #run(pending: PendingOperation[], { signal }: CallOptions): Promise<void> {
    const deadline = performance.now() + this.cluster.timeoutMs;
    for (let round = 1; pending.length > 0; round++) {
      const { items, date, node } = await this.#send(pending, round, deadline, signal);
      const pauseMs = backoffMs(round);
      const hasTime = performance.now() + pauseMs + MIN_RETRY_MS < deadline;
      for (const [index, each] of pending.entries()) {
        const { write } = each;
        const item = items[index]!;
        if (item.status! < 300 || item.status === 404) {
          each.outcome = item;
          continue;
        }
        const problem = serverProblem(item.status!, item.problem);
        if (isTemporary(problem)) node.demote();
        // A get has the status 413 if the response is full.
        const canRetry = write?.recover(problem, date) ?? (isTemporary(problem) || problem.status === 413);
        if (!canRetry || !hasTime) each.outcome = write?.toError(problem) ?? notDone(problem);
      }
      pending = pending.filter(({ outcome }) => !outcome);
      if (pending.length > 0) await sleep(pauseMs);
    }
  }

  async #send(pending: PendingOperation[], round: number, deadline: number, signal: AbortSignal | undefined) {
    const operations = pending.map(({ operation, write }) => ({ ...operation, idempotency_key: write?.key }));
    const call = { ...postOperations("/v1/batch", operations) };
    if (round > this.cluster.nodes.length) call.kind = "slow";
    const whole = new WriteCertainty();
    try {
      return await this.cluster.call({ ...call, write: whole, deadline, signal });
    } finally {
      for (const { write } of pending) if (write && whole.inDoubt) write.inDoubt = true;
    }
  }
}

/** Puts the first operations of all keys before the second operations, and so on. That keeps the chunks large. */
function inRounds(all: PendingOperation[]): PendingOperation[] {
  const rounds: PendingOperation[][] = [];
  const counts = new Map<string, number>();
  for (const each of all) {
    const round = counts.get(each.operation.key) ?? 0;
    counts.set(each.operation.key, round + 1);
    (rounds[round] ??= []).push(each);
  }
  return rounds.flat();
}

/** A chunk has at most one operation for each key. Otherwise a retry could run after its successor. */
function* chunksOf(all: PendingOperation[]): Generator<PendingOperation[]> {
  const skipped = localProblem("skipped", "An earlier write to this key has an unknown outcome.");
  const keysInDoubt = new Set<string>();
  const chunk = new Map<string, PendingOperation>();
  let bytes = 0;
  for (const each of inRounds(all)) {
    const { key } = each.operation;
    const size = Buffer.byteLength(JSON.stringify(each.operation));
    if (chunk.has(key) || chunk.size === MAX_BATCH_OPERATIONS || (bytes + size > MAX_BATCH_BYTES && chunk.size > 0)) {
      yield [...chunk.values()];
      for (const [sent, { outcome }] of chunk) if (outcome instanceof OutcomeUnknownError) keysInDoubt.add(sent);
      chunk.clear();
      bytes = 0;
    }
    if (keysInDoubt.has(key)) each.outcome = each.write?.toError(skipped) ?? notDone(skipped);
    else chunk.set(key, each);
    bytes += size;
  }
  if (chunk.size > 0) yield [...chunk.values()];
}
