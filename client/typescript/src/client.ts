import { setTimeout as sleep } from "node:timers/promises";
import type { CallOptions, Conditions, IncrementOptions, PutOptions } from "./arguments.js";
import * as args from "./arguments.js";
import { Batch } from "./batch.js";
import { backoffMs, type Call, Cluster, type TrivetOptions } from "./cluster.js";
import { closedError, ConditionFailedError, LockLostError } from "./errors.js";
import { WriteCertainty } from "./idempotency.js";
import { Lease, type LockOptions } from "./lock.js";
import type { Reply } from "./node.js";
import { Transaction, type WriteResult } from "./operations.js";
import { Snapshot } from "./snapshot.js";
import { watch, type WatchEvent, type WatchOptions } from "./watch.js";
import { decodeJson, encodePath, Entry, type Item, type Query } from "./wire.js";

export interface WriteOptions extends CallOptions, Conditions {}

export interface UpdateOptions extends CallOptions {
  /** The new expiry. A key that expires needs it, because an update cannot keep the old expiry. */
  ttlMs?: number | undefined;
}

export interface ListOptions extends CallOptions {
  /** Leaves out the keys below this whole key. */
  start?: string | undefined;
  /** Leaves out this whole key, and those above it. */
  end?: string | undefined;
  reverse?: boolean | undefined;
}

export interface WaitOptions extends CallOptions {
  /** From 100 ms to 30 s, which is the default. */
  waitMs?: number | undefined;
}

const WRITE_OPTIONS = ["ifMatch", "ifAbsent", "signal"];
const PAGE_KEYS = 500;
const MAX_WAIT_MS = 30_000;

/** A client for one cluster. It connects on demand, and retries at other nodes. Share it within your program. */
export class Trivet implements AsyncDisposable {
  readonly #cluster: Cluster;
  readonly #leases = new Set<Lease>();
  #closing = false;

  constructor(options: TrivetOptions = {}) {
    this.#cluster = new Cluster(options);
  }

  /** The nodes, in the order in which the next call tries them. */
  get urls(): string[] {
    return this.#cluster.nodes.map(({ url }) => url.origin);
  }

  /** Returns undefined if the key does not exist. Sees every write that was confirmed before the call. */
  async get(key: string, options: CallOptions = {}): Promise<Entry | undefined> {
    args.checkOptions(options, ["signal"]);
    const decode = (reply: Reply) => (reply.status === 404 ? undefined : toEntry(key, reply));
    return this.#cluster.call({ method: "GET", path: keyPath(key), signal: options.signal, decode });
  }

  async put(key: string, value: string | Uint8Array, options: PutOptions & WriteOptions = {}): Promise<WriteResult> {
    const { body, type, ttl } = args.putFields(value, options, WRITE_OPTIONS);
    const headers = { "content-type": type };
    const decode = (reply: Reply) => ({ ...versionOf(reply), created: reply.status === 201 });
    return this.#write(key, options, { method: "PUT", query: { ttl }, headers, body, decode });
  }

  async putJson(key: string, value: unknown, options: PutOptions & WriteOptions = {}): Promise<WriteResult> {
    return this.put(key, args.toJson(value), { contentType: "application/json", ...options });
  }

  /** Returns whether the key existed. */
  async delete(key: string, options: WriteOptions = {}): Promise<boolean> {
    args.checkOptions(options, WRITE_OPTIONS);
    const decode = ({ status }: Reply) => {
      args.check(status === 204 || status === 404, "A delete has no other status.");
      return status === 204;
    };
    return this.#write(key, options, { method: "DELETE", decode });
  }

  /** Returns the sum. An absent key counts as 0. Pass a bigint if the sum may exceed 2^53, where numbers round. */
  increment(key: string, by?: number, options?: IncrementOptions & WriteOptions): Promise<number>;
  increment(key: string, by: bigint, options?: IncrementOptions & WriteOptions): Promise<bigint>;
  async increment(key: string, by: number | bigint = 1, options: IncrementOptions & WriteOptions = {}) {
    const { by: increment, ...query } = args.incrementFields(by, options, WRITE_OPTIONS);
    const decode = (reply: Reply) => BigInt(toEntry(key, reply).text());
    const sum = await this.#write(key, options, { method: "POST", query: { increment, ...query }, decode });
    return typeof by === "bigint" ? sum : Number(sum);
  }

  #write<T>(key: string, options: WriteOptions, call: Omit<Call<T>, "path">): Promise<T> {
    const { if_match, if_none_match } = args.conditionFields(options);
    const headers = { ...call.headers, "if-match": if_match, "if-none-match": if_none_match };
    const write = new WriteCertainty(this.#cluster.keys);
    return this.#cluster.call({ ...call, path: keyPath(key), headers, write, signal: options.signal });
  }

  /**
   * Replaces a JSON value with the result of `change`, and returns that result. After a conflict, `change` runs again.
   * If conflicts last for the whole timeout, the call fails with a `ConditionFailedError`.
   */
  async update<T>(key: string, change: (old?: T) => T | Promise<T>, options: UpdateOptions = {}): Promise<T> {
    args.checkOptions(options, ["ttlMs", "signal"]);
    const { ttlMs, signal } = options;
    const hasTtl = args.ttlField(ttlMs) !== undefined;
    const deadline = performance.now() + this.#cluster.timeoutMs;
    for (let conflicts = 0; ; conflicts++) {
      const old = await this.get(key, { signal });
      args.check(hasTtl || !old?.expiresAt, `'${key}' expires, so its update needs 'ttlMs'. Nothing was changed.`);
      const value = await change(old?.json<T>());
      const contentType = old?.contentType ?? "application/json";
      const transaction = this.transaction().putJson(key, value, { ttlMs, contentType });
      // A new expiry changes only the version. The version alone is not enough, because it restarts after a delete.
      if (old) transaction.ifMatch(key, old.etag).ifVersion(key, old.version);
      else transaction.ifAbsent(key);
      try {
        await transaction.commit({ signal });
        return value;
      } catch (error) {
        if (!(error instanceof ConditionFailedError) || performance.now() > deadline) throw error;
        await sleep(backoffMs(conflicts));
      }
    }
  }

  /** Yields the keys in byte order, and reads each page when it is needed. A list can show half a transaction. */
  async *list(prefix = "", options: ListOptions = {}): AsyncGenerator<Entry, void, void> {
    let after: string | undefined;
    do {
      const page = await this.#page(prefix, options, { limit: PAGE_KEYS, after });
      yield* page.entries;
      after = page.next;
    } while (after !== undefined);
  }

  /** Returns the keys as they were at one moment. Fails if there are more than 10,000. */
  async snapshot(prefix = "", options: ListOptions = {}): Promise<Snapshot> {
    const query = { ...listQuery(prefix, options), consistency: "snapshot" };
    const decode = (reply: Reply) => Snapshot.of(reply, query);
    return this.#cluster.call({ method: "GET", path: "/v1/kv", kind: "slow", query, signal: options.signal, decode });
  }

  /** Returns a new snapshot of the same keys once they have changed, or `known` itself after the wait. */
  async waitForChange(known: Snapshot, options: WaitOptions = {}): Promise<Snapshot> {
    args.checkOptions(options, ["waitMs", "signal"]);
    const query = Snapshot.queryOf(known);
    return this.#cluster.call({
      method: "GET",
      path: "/v1/kv",
      kind: "slow",
      query,
      headers: { "if-none-match": known.etag },
      // A node of release 1.2 rejects every wait, so a loop cannot spin on its answers.
      waitUntil: performance.now() + args.checkRange("waitMs", options.waitMs ?? MAX_WAIT_MS, 100, MAX_WAIT_MS),
      signal: options.signal,
      decode: (reply) => (reply.status === 304 ? known : Snapshot.of(reply, query)),
    });
  }

  #page(prefix: string, options: ListOptions, paging: Query) {
    const { signal } = options;
    const query = { ...listQuery(prefix, options), ...paging };
    const decode = ({ body }: Reply) => {
      const { keys, next } = decodeJson<{ keys: Item[]; next?: string }>(body);
      return { entries: keys.map((item) => new Entry(item)), next };
    };
    return this.#cluster.call({ method: "GET", path: "/v1/kv", kind: "slow", query, signal, decode });
  }

  batch(): Batch {
    return new Batch(this.#cluster);
  }

  transaction(): Transaction {
    return new Transaction(this.#cluster);
  }

  /** Connects when you start to iterate. After the first `ready`, the watch resumes after any outage. */
  watch(prefix = "", options: WatchOptions = {}): AsyncGenerator<WatchEvent, void, void> {
    args.checkOptions(options, ["existing", "signal"]);
    return watch(this, this.#cluster, args.checkText("prefix", prefix), options);
  }

  /** Waits for the lock. The option `signal` ends only that wait, so you must release the lease. */
  async lock(name: string, options: LockOptions = {}): Promise<Lease> {
    if (this.#closing) throw closedError();
    const lease = new Lease(this.#cluster, this.#leases, name, options);
    await lease.acquire(options);
    return lease;
  }

  /** Runs `work` under the lock, and releases it. Fails with a `LockLostError` if the lock was lost meanwhile. */
  async withLock<T>(name: string, work: (lease: Lease) => T | Promise<T>, options: LockOptions = {}): Promise<T> {
    const lease = await this.lock(name, options);
    const isLost = () => !lease.isHeld() && lease.signal.reason instanceof LockLostError;
    try {
      const result = await work(lease);
      if (isLost()) throw lease.signal.reason;
      return result;
    } catch (cause) {
      if (!isLost() || cause === lease.signal.reason) throw cause;
      throw new LockLostError(lease.signal.reason.problem, undefined, { cause });
    } finally {
      await lease.release();
    }
  }

  /** Fails running calls and watches. Leases are lost, but keep their locks until their release or expiry. */
  async close(): Promise<void> {
    this.#closing = true;
    await Promise.all([...this.#leases].map((lease) => lease.close()));
    this.#cluster.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

function keyPath(key: string): string {
  return `/v1/kv/${encodePath(args.checkKey(key))}`;
}

function versionOf({ message: { headers } }: Reply) {
  const version = Number(headers["trivet-version"]);
  args.check(headers.etag !== undefined && version > 0, "A key must have an ETag and a version.");
  return { etag: headers.etag, version };
}

function toEntry(key: string, reply: Reply): Entry {
  const { headers } = reply.message;
  const item = {
    key,
    type: headers["content-type"] ?? "",
    fencing_number: headers["trivet-fencing-number"]?.toString(),
    modified_at: headers["trivet-modified-at"]?.toString(),
    expires_at: headers["trivet-expires-at"]?.toString(),
  };
  return new Entry({ ...item, ...versionOf(reply) }, reply.body);
}

function listQuery(prefix: string, options: ListOptions): Query {
  args.checkOptions(options, ["start", "end", "reverse", "signal"]);
  const { start, end, reverse } = options;
  return { prefix: args.checkText("prefix", prefix), values: true, start, end, reverse };
}
