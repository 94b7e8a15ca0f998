import type { CallOptions, Conditions, IncrementOptions, PutOptions, Repeatable } from "./arguments.js";
import * as args from "./arguments.js";
import type { Call, Cluster } from "./cluster.js";
import { localProblem, OutcomeUnknownError, TrivetError } from "./errors.js";
import { WriteCertainty } from "./idempotency.js";
import type { Lease } from "./lease.js";
import { onAbort, type RemoteNode, type Reply } from "./node.js";
import { decodeJson, encodeJson, Entry, type Item } from "./wire.js";

const MAX_QUICK_OPERATIONS = 32;

export interface Operation {
  op: "get" | "put" | "delete" | "touch" | "increment";
  key: string;
  idempotency_key?: string | undefined;
  [field: string]: unknown;
}

export interface WriteResult {
  etag: string;
  version: number;
  created: boolean;
}

/** The results of a transaction or a batch. Each method is about the last such operation on a key, and may throw. */
export class Results {
  /** Whether a retry has found the transaction already committed. The gets, and maybe other results, are then lost. */
  readonly replayed: boolean;
  readonly #operations: Operation[];
  readonly #outcomes: (Item | TrivetError)[];
  readonly #positions: Map<string, number>;

  /** @internal */
  constructor(operations: Operation[], outcomes: (Item | TrivetError)[], replayed = false) {
    this.replayed = replayed;
    this.#operations = operations;
    this.#outcomes = outcomes;
    this.#positions = new Map(operations.map(({ op, key }, index) => [`${op} ${key}`, index]));
  }

  /** Returns the result of the operation at this position, as from a single call. Returns its error if it failed. */
  at(index: number): Entry | undefined | WriteResult | boolean | number | TrivetError {
    const outcome = this.#outcomes.at(index);
    if (outcome instanceof TrivetError) return outcome;
    const item = this.#itemAt(index);
    const { op } = this.#operations.at(index)!;
    if (op === "get") return item.status === 404 ? undefined : new Entry(item);
    if (op === "put") return { etag: item.etag, version: item.version, created: item.status === 201 };
    return op === "increment" ? Number(item.counter) : item.status !== 404;
  }

  get(key: string): Entry | undefined {
    return this.at(this.#find("get", key)) as Entry | undefined;
  }

  written(key: string): WriteResult {
    return this.at(this.#find("put", key)) as WriteResult;
  }

  deleted(key: string): boolean {
    return this.at(this.#find("delete", key)) as boolean;
  }

  touched(key: string): boolean {
    return this.at(this.#find("touch", key)) as boolean;
  }

  /** Rounds above 2^53, as `increment` does with a number. */
  sum(key: string): number {
    return Number(this.bigSum(key));
  }

  bigSum(key: string): bigint {
    return BigInt(this.#itemAt(this.#find("increment", key)).counter!);
  }

  #find(op: Operation["op"], key: string): number {
    const index = this.#positions.get(`${op} ${key}`);
    args.check(index !== undefined, `There was no ${op} of '${key}'.`);
    this.#itemAt(index);
    return index;
  }

  #itemAt(index: number): Item {
    const item = this.#outcomes.at(index);
    args.check(item !== undefined, `There was no operation at the position ${index}.`);
    if (item instanceof TrivetError) throw item;
    if (item.status !== undefined) return item;
    const advice = "The transaction was committed, so do not run it again. Read the key instead.";
    throw new TrivetError(localProblem("result-lost", `A retry has lost the result for '${item.key}'. ${advice}`));
  }
}

/** Collects operations. `Extra` has the further options that each write accepts. */
export abstract class OperationBuilder<Extra extends Conditions> {
  protected readonly cluster: Cluster;
  protected readonly operations: Operation[] = [];
  protected abstract readonly extraOptions: string[];

  /** @internal */
  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  get(key: string): this {
    return this.add({ op: "get", key });
  }

  put(key: string, value: string | Uint8Array, options?: PutOptions & Extra): this {
    const { body, ...fields } = args.putFields(value, options ?? {}, this.extraOptions);
    return this.add({ op: "put", key, value: { base64: body.toString("base64") }, ...fields }, options);
  }

  putJson(key: string, value: unknown, options?: PutOptions & Extra): this {
    return this.put(key, args.toJson(value), Object.assign({ contentType: "application/json" }, options));
  }

  delete(key: string, options?: Extra): this {
    args.checkOptions(options ?? {}, this.extraOptions);
    return this.add({ op: "delete", key }, options);
  }

  increment(key: string, by: number | bigint = 1, options?: IncrementOptions & Extra): this {
    return this.add({ op: "increment", key, ...args.incrementFields(by, options ?? {}, this.extraOptions) }, options);
  }

  protected add(operation: Operation, options: Conditions & Repeatable = {}): this {
    args.checkKey(operation.key);
    this.operations.push({ ...operation, ...args.conditionFields(options), idempotency_key: options.idempotencyKey });
    return this;
  }
}

/** Applies all its writes at one moment, or none. Conditions and gets see the state before the writes. */
export class Transaction extends OperationBuilder<Conditions> {
  protected readonly extraOptions = ["ifMatch", "ifAbsent"];
  readonly #conditions: object[] = [];
  // Together, these three let all commits of this object apply it at most once.
  #running: Promise<Results> | undefined;
  #keyInDoubt: string | undefined;
  #results: Results | undefined;

  protected override add(operation: Operation, options: Conditions = {}): this {
    this.#checkChangeable();
    const { if_match, if_none_match } = args.conditionFields(options);
    super.add(operation);
    return (if_match ?? if_none_match) ? this.#require({ key: operation.key, if_match, if_none_match }) : this;
  }

  /** Requires this ETag. With `*`, requires that the key exists. */
  ifMatch(key: string, etag: string): this {
    return this.#require({ key: args.checkKey(key), if_match: args.checkEtag(etag) });
  }

  ifPresent(key: string): this {
    return this.ifMatch(key, "*");
  }

  ifAbsent(key: string): this {
    return this.#require({ key: args.checkKey(key), if_none_match: "*" });
  }

  ifVersion(key: string, version: number): this {
    return this.#require({ key: args.checkKey(key), version: args.checkRange("version", version, 0) });
  }

  /** Requires that the lease still lasts. The cluster checks that, so it also stops a frozen holder. */
  ifHeld(lease: Lease): this {
    return this.#require(lease.condition);
  }

  /** The cluster may not recognize a changed transaction as a retry, and would then apply it a second time. */
  #checkChangeable(): void {
    const rule = "You cannot change a transaction that is committed, or may be. Commit it again to find out.";
    args.check(!this.#running && !this.#keyInDoubt && !this.#results, rule);
  }

  #require(condition: object): this {
    this.#checkChangeable();
    this.#conditions.push(condition);
    return this;
  }

  /**
   * Fails with a `ConditionFailedError` unless all conditions hold. A transaction applies its writes at most once, so
   * you can always call `commit` again. That waits for the earlier call, and returns its result after a success.
   * A transaction without writes reads again each time.
   */
  async commit(options: CallOptions & Repeatable = {}): Promise<Results> {
    args.checkOptions(options, ["idempotencyKey", "signal"]);
    const { idempotencyKey, signal } = options;
    if (this.operations.length + this.#conditions.length === 0) return new Results([], []);
    if (this.operations.every(({ op }) => op === "get")) return this.#send({ signal });
    const deadline = performance.now() + this.cluster.timeoutMs;
    while (this.#running) await awaitEarlierCommit(this.#running, signal);
    if (this.#results) return this.#results;
    const key = this.#keyInDoubt ?? idempotencyKey;
    const isSameKey = !idempotencyKey || idempotencyKey.toLowerCase() === key?.toLowerCase();
    args.check(isSameKey, "'idempotencyKey' must not change after an unknown outcome.");
    const write = new WriteCertainty(this.cluster.keys, key);
    try {
      this.#running = this.#send({ write, signal, deadline });
      this.#results = await this.#running;
      return this.#results;
    } catch (error) {
      if (error instanceof OutcomeUnknownError) this.#keyInDoubt = write.key;
      throw error;
    } finally {
      this.#running = undefined;
    }
  }

  async #send(call: Pick<Call<unknown>, "write" | "signal" | "deadline">): Promise<Results> {
    const operations = [...this.operations];
    const post = postOperations("/v1/txn", operations, this.#conditions);
    const { items, replayed } = await this.cluster.call({ ...post, ...call });
    return new Results(operations, items, replayed);
  }
}

/** The earlier commit has the earlier deadline, so this wait needs no time limit. */
async function awaitEarlierCommit(earlier: Promise<unknown>, signal: AbortSignal | undefined): Promise<void> {
  const aborted = Promise.withResolvers<void>();
  const stopListening = onAbort(signal ? [signal] : [], () => aborted.resolve());
  if (!signal?.aborted) await Promise.race([earlier.catch(() => {}), aborted.promise]);
  stopListening();
  if (!signal?.aborted) return;
  const detail =
    "Outcome unknown: an earlier commit of this transaction is still running. Commit it again to find out.";
  throw new OutcomeUnknownError(localProblem("commit-running", detail), detail, { cause: signal.reason });
}

export function postOperations(path: string, operations: Operation[], conditions?: object[]) {
  const decode = ({ body, message }: Reply, _sentAt: number, node: RemoteNode) => {
    const { results, replayed = false } = decodeJson<{ results: Item[]; replayed?: boolean }>(body);
    args.check(results.length === operations.length, "Each operation must have a result.");
    return { items: results, replayed, date: message.headers.date, node };
  };
  const kind = operations.length + (conditions?.length ?? 0) > MAX_QUICK_OPERATIONS ? "slow" : undefined;
  return { method: "POST", path, kind, body: encodeJson({ conditions, operations }), decode } as const;
}
