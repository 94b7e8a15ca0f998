import type { CallOptions, IncrementOptions, PutOptions } from "./arguments.js";
import * as args from "./arguments.js";
import type { Cluster } from "./cluster.js";
import { localProblem, TrivetError } from "./errors.js";
import { WriteCertainty } from "./idempotency.js";
import type { Lease } from "./lock.js";
import type { RemoteNode, Reply } from "./node.js";
import { decodeJson, encodeJson, Entry, type Item } from "./wire.js";

const MAX_QUICK_OPERATIONS = 32;

export interface Operation {
  op: "get" | "put" | "delete" | "increment";
  key: string;
  [field: string]: unknown;
}

export interface WriteResult {
  etag: string;
  version: number;
  created: boolean;
}

/** The results of a transaction or a batch. Each method throws if the result for its key is missing. */
export class Results {
  /** Whether a retry has found the transaction already committed. The gets, and maybe other results, are then lost. */
  readonly replayed: boolean;
  readonly #items = new Map<string, Item>();

  /** @internal */
  constructor(replayed: boolean) {
    this.replayed = replayed;
  }

  /** @internal */
  add({ op, key }: Operation, item: Item): void {
    this.#items.set(`${op} ${key}`, item);
  }

  get(key: string): Entry | undefined {
    const item = this.#find("get", key);
    return item.status === 404 ? undefined : new Entry(item);
  }

  written(key: string): WriteResult {
    const { etag, version, status } = this.#find("put", key);
    return { etag, version, created: status === 201 };
  }

  deleted(key: string): boolean {
    return this.#find("delete", key).status !== 404;
  }

  sum(key: string): bigint {
    return BigInt(this.#find("increment", key).counter!);
  }

  #find(op: Operation["op"], key: string): Item {
    const item = this.#items.get(`${op} ${key}`);
    args.check(item !== undefined, `There was no successful ${op} of '${key}'.`);
    if (item.status !== undefined) return item;
    const advice = "The transaction was committed, so do not run it again. Read the key instead.";
    throw new TrivetError(localProblem("result-lost", `A retry has lost the result for '${key}'. ${advice}`));
  }
}

/** Collects operations. `Extra` has the further options that each write accepts. */
export abstract class OperationBuilder<Extra extends object> {
  protected readonly cluster: Cluster;
  protected readonly operations: Operation[] = [];
  protected abstract readonly extraOptions: string[];

  /** @internal */
  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  get(key: string): this {
    return this.#add({ op: "get", key });
  }

  put(key: string, value: string | Uint8Array, options?: PutOptions & Extra): this {
    const { body, ...fields } = args.putFields(value, options ?? {}, this.extraOptions);
    return this.#add({ op: "put", key, value: { base64: body.toString("base64") }, ...fields }, options);
  }

  putJson(key: string, value: unknown, options?: PutOptions & Extra): this {
    return this.put(key, args.toJson(value), Object.assign({ contentType: "application/json" }, options));
  }

  delete(key: string, options?: Extra): this {
    args.checkOptions(options ?? {}, this.extraOptions);
    return this.#add({ op: "delete", key }, options);
  }

  increment(key: string, by: number | bigint = 1, options?: IncrementOptions & Extra): this {
    return this.#add({ op: "increment", key, ...args.incrementFields(by, options ?? {}, this.extraOptions) }, options);
  }

  #add(operation: Operation, options: object = {}): this {
    args.checkKey(operation.key);
    this.operations.push({ ...operation, ...args.conditionFields(options) });
    return this;
  }
}

/** Applies all its writes at one moment, or none. Conditions and gets see the state before the writes. */
export class Transaction extends OperationBuilder<object> {
  protected readonly extraOptions = [];
  readonly #conditions: object[] = [];

  /** Requires this ETag. With `*`, requires that the key exists. */
  ifMatch(key: string, etag: string): this {
    return this.#require({ key: args.checkKey(key), if_match: args.checkEtag(etag) });
  }

  ifAbsent(key: string): this {
    return this.#require({ key: args.checkKey(key), if_none_match: "*" });
  }

  ifVersion(key: string, version: number): this {
    return this.#require({ key: args.checkKey(key), version: args.checkRange("version", version, 0) });
  }

  /** Requires that the lease still holds its lock. The cluster checks that, so it also stops a frozen holder. */
  ifHeld({ name, prefix, id, fencingNumber }: Lease): this {
    return this.#require({ lock: name, prefix, lease: id, fencing_number: fencingNumber.toString() });
  }

  #require(condition: object): this {
    this.#conditions.push(condition);
    return this;
  }

  /** Fails with a `ConditionFailedError` unless all conditions hold. */
  async commit(options: CallOptions = {}): Promise<Results> {
    args.checkOptions(options, ["signal"]);
    const operations = [...this.operations];
    if (operations.length + this.#conditions.length === 0) return new Results(false);
    const { items, replayed } = await this.cluster.call({
      ...postOperations("/v1/txn", operations, this.#conditions),
      write: operations.some(({ op }) => op !== "get") ? new WriteCertainty(this.cluster.keys) : undefined,
      signal: options.signal,
    });
    const results = new Results(replayed);
    operations.forEach((operation, index) => results.add(operation, items[index]!));
    return results;
  }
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
