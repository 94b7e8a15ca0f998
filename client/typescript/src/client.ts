import { setTimeout as sleep } from "node:timers/promises";
import type { CallOptions, Conditions, IncrementOptions, PutOptions, Repeatable } from "./arguments.js";
import * as args from "./arguments.js";
import { Batch } from "./batch.js";
import { backoffMs, type Call, Cluster } from "./cluster.js";
import { closedError, ConditionFailedError, LockLostError } from "./errors.js";
import { unrepeatable, WriteCertainty } from "./idempotency.js";
import type { Lease } from "./lease.js";
import { LockLease, type LockOptions } from "./lock.js";
import type { Reply } from "./node.js";
import { Transaction, type WriteResult } from "./operations.js";
import { type Creation, KeyLease, type OwnedOptions } from "./owned.js";
import { addUp, type RangeOptions, rangeQuery, Reader } from "./reader.js";
import { type RegisterOptions, Registration } from "./registration.js";
import type { TrivetOptions } from "./settings.js";
import { View } from "./view.js";
import { Watch, type WatchOptions } from "./watch.js";
import { keyPath, toEntry, versionOf } from "./wire.js";

export interface WriteOptions extends CallOptions, Conditions, Repeatable {}

export interface UpdateOptions extends CallOptions {
  /** The new expiry. A key that expires needs it, because an update cannot keep the old expiry. */
  ttlMs?: number | undefined;
}

const WRITE_OPTIONS = ["ifMatch", "ifAbsent", "idempotencyKey", "signal"];

/** A client for one cluster. It connects on demand, and retries at other nodes. Share it within your program. */
export class Trivet extends Reader implements AsyncDisposable {
  readonly #cluster: Cluster;
  readonly #leases = new Set<Lease>();
  #closing = false;

  constructor(options: TrivetOptions = {}) {
    const cluster = new Cluster(options);
    super(cluster);
    this.#cluster = cluster;
  }

  /** The nodes, in the order in which the next call tries them. */
  get urls(): string[] {
    return this.#cluster.nodes.map(({ url }) => url);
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

  /** Sets a new expiry, and keeps the value and its ETag. Returns whether the key existed. */
  async touch(key: string, ttlMs: number, options: WriteOptions = {}): Promise<boolean> {
    args.checkOptions(options, WRITE_OPTIONS);
    const query = { touch: "", ttl: `${args.checkRange("ttlMs", ttlMs, 1)}ms` };
    const decode = (reply: Reply) => reply.status !== 404 && Boolean(versionOf(reply));
    return this.#write(key, options, { method: "POST", query, decode });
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
    const write = new WriteCertainty(this.#cluster.keys, options.idempotencyKey);
    return this.#cluster.call({ ...call, path: keyPath(key), headers, write, signal: options.signal });
  }

  /**
   * Replaces a JSON value with the result of `change`, and returns that result. After a conflict, `change` runs again.
   * If conflicts last for the whole timeout, the call fails with a `ConditionFailedError`.
   * Whole numbers from 2^53 on come as bigints, so that they keep all their digits.
   */
  async update<T>(key: string, change: (old?: T) => T | Promise<T>, options: UpdateOptions = {}): Promise<T> {
    args.checkOptions(options, ["ttlMs", "signal"]);
    const { ttlMs, signal } = options;
    const hasTtl = args.ttlField(ttlMs) !== undefined;
    const deadline = performance.now() + this.#cluster.timeoutMs;
    for (let conflicts = 0; ; conflicts++) {
      const old = await this.get(key, { signal });
      args.check(hasTtl || !old?.expiresAt, `'${key}' expires, so its update needs 'ttlMs'. Nothing was changed.`);
      const value = await change(old && args.parseExactly<T>(old.text()));
      const contentType = old?.contentType ?? "application/json";
      const transaction = this.transaction().putJson(key, value, { ttlMs, contentType });
      // A new expiry changes only the version. The version alone is not enough, because it restarts after a delete.
      if (old) transaction.ifMatch(key, old.etag).ifVersion(key, old.version);
      else transaction.ifAbsent(key);
      try {
        await transaction.commit({ signal });
        return value;
      } catch (error) {
        const canRepeat = error instanceof ConditionFailedError && performance.now() <= deadline;
        if (!canRepeat) throw unrepeatable(error, "Read the key before you update it again.");
        await sleep(backoffMs(conflicts));
      }
    }
  }

  /** Deletes the keys one by one, and returns their number. After a retry, that number may be too low. */
  async deletePrefix(prefix: string, options: RangeOptions = {}): Promise<number> {
    const query = rangeQuery(args.checkKey(prefix), options);
    const write = new WriteCertainty();
    return addUp(this.#cluster, { method: "DELETE", path: "/v1/kv", query, write, signal: options.signal }, "deleted");
  }

  batch(): Batch {
    return new Batch(this.#cluster);
  }

  transaction(): Transaction {
    return new Transaction(this.#cluster);
  }

  /** Loads a local copy of up to 10,000 keys, which stays current. The option `signal` ends only that first load. */
  async view(prefix: string, options: CallOptions = {}): Promise<View> {
    args.checkOptions(options, ["signal"]);
    return new View(this.#cluster.closed).start(this, prefix, options);
  }

  /** Returns once the watch reports every later change. From then on, it resumes after any outage. */
  async watch(prefix = "", options: WatchOptions = {}): Promise<Watch> {
    args.checkOptions(options, ["existing", "since", "signal"]);
    return new Watch(this, this.#cluster, args.checkText("prefix", prefix), options).start();
  }

  /** Waits for the lock. The option `signal` ends only that wait, so you must release the lease. */
  async lock(name: string, options: LockOptions = {}): Promise<Lease> {
    if (this.#closing) throw closedError();
    return new LockLease(this.#cluster, this.#leases, name, options).acquire(options.signal);
  }

  /**
   * Creates a key that exists until you release it, or until `leaseMs` after the death of this process. Fails with a
   * `ConditionFailedError` if the key exists. The lease is lost if anybody writes or deletes the key.
   */
  async putOwned(key: string, value: string | Uint8Array, options: OwnedOptions = {}): Promise<Lease> {
    if (this.#closing) throw closedError();
    const lease = new KeyLease(this.#cluster, this.#leases, key, value, options);
    return lease.acquire(options.signal).catch((error: unknown) => {
      throw unrepeatable(error, "Nobody renews the key, so it expires with its lease.");
    });
  }

  /**
   * Keeps an owned key, and creates it again after each loss. It never replaces the key of another instance. The call
   * returns after the first attempt, and fails only for a mistake such as a missing permission.
   */
  async register(key: string, value: string | Uint8Array, options: RegisterOptions = {}): Promise<Registration> {
    if (this.#closing) throw closedError();
    const { onChange, ...owned } = options;
    const { body, type } = args.putFields(value, options, ["leaseMs", "onChange", "signal"]);
    const newLease = (creation: Creation) =>
      new KeyLease(this.#cluster, this.#leases, key, body, { ...owned, contentType: type }, creation);
    return new Registration(key, newLease, () => this.#closing, onChange).start(options.signal);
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

  /** Fails running calls, and ends watches and views. Leases are lost, but stay taken until their release or expiry. */
  async close(): Promise<void> {
    this.#closing = true;
    await Promise.all([...this.#leases].map((lease) => lease.close()));
    this.#cluster.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
