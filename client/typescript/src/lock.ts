import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { type CallOptions, check, checkKey, checkOptions, checkRange, checkText, DAY_MS } from "./arguments.js";
import { backoffMs, type Call, type Cluster } from "./cluster.js";
import { closedError, isTemporary, localProblem, LockLostError, LockTimeoutError, NotDoneError } from "./errors.js";
import { onAbort } from "./node.js";
import { decodeJson, encodePath } from "./wire.js";

export interface LockOptions extends CallOptions {
  /** A holder that stops renewing loses the lock after this time. From 1 s to 1 day; the default is 15 s. */
  leaseMs?: number | undefined;
  /** How long to wait for the lock. By default there is no limit. With 0, the call does not wait. */
  waitMs?: number | undefined;
  /** The most holders at a time. The default is 1. */
  permits?: number | undefined;
  /** A text that others can read, such as your address. */
  owner?: string | undefined;
  /** The start of the lock's key, which decides the permission. The default is `locks/`. */
  prefix?: string | undefined;
}

/** Behind a load balancer, only the end of a wait shows that a node is paused. */
const MAX_WAIT_MS = 5_000;
const ABANDON_MS = 1_000;
/** The last fifth of a lease covers differences between the workers' clocks, and gives the holder time to stop. */
const HELD_PART = 0.8;
const RENEWAL_PART = 0.25;

interface Grant {
  fencingNumber: bigint;
  /** The earliest time at which the cluster can have started the lease. */
  startedAt: number;
}

/** A held lock. It renews itself, and keeps the process alive, until it is released or lost. */
export class Lease implements AsyncDisposable {
  readonly id: string = randomUUID();
  readonly name: string;
  readonly prefix: string;
  readonly #cluster: Cluster;
  /** The client ends these leases, and awaits their running releases, before it closes its connections. */
  readonly #openLeases: Set<Lease>;
  readonly #leaseMs: number;
  readonly #ended = new AbortController();
  #grant: Grant = { fencingNumber: 0n, startedAt: -Infinity };
  #timers: NodeJS.Timeout[] = [];
  #renewalFailure: unknown;
  #released: Promise<void> | undefined;

  /** @internal */
  constructor(cluster: Cluster, openLeases: Set<Lease>, name: string, options: LockOptions) {
    checkOptions(options, ["leaseMs", "waitMs", "permits", "owner", "prefix", "signal"]);
    this.#cluster = cluster;
    this.name = checkKey(name);
    this.prefix = checkText("prefix", options.prefix ?? "locks/");
    check(this.prefix.endsWith("/"), "'prefix' must end with a slash.");
    this.#leaseMs = checkRange("leaseMs", options.leaseMs ?? 15_000, 1_000, DAY_MS);
    this.#openLeases = openLeases.add(this);
  }

  /** Is above the numbers of all earlier holders. Other systems can use it to refuse a former holder. */
  get fencingNumber(): bigint {
    return this.#grant.fencingNumber;
  }

  /** Aborts when the lease ends. After a loss, its reason is a `LockLostError`. */
  get signal(): AbortSignal {
    return this.#ended.signal;
  }

  /** Reads the clock, so it notices a loss even if the event loop was blocked and no timer has run yet. */
  isHeld(): boolean {
    if (this.#msUntil(HELD_PART) <= 0) this.#lose("it was not renewed in time");
    return !this.signal.aborted;
  }

  /** Never fails: if the cluster cannot be reached, the lock is free when the lease expires. */
  release(): Promise<void> {
    this.#end();
    return (this.#released ??= this.#sendRelease(this.#cluster.timeoutMs));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }

  /** @internal */
  async acquire({ signal, ...options }: LockOptions): Promise<void> {
    const stopListening = onAbort(signal ? [signal] : [], () => this.#end(signal?.reason));
    try {
      this.#cluster.throwIfAborted({ signal });
      await this.#awaitGrant(options);
    } catch (error) {
      this.#end(error);
      this.#openLeases.delete(this);
      throw error;
    } finally {
      stopListening();
    }
  }

  /** @internal A waiter leaves the queue. A holder may still be working, so it must release the lock itself. */
  async close(): Promise<void> {
    if (this.fencingNumber !== 0n) {
      this.#lose("the client was closed");
      return this.#released;
    }
    this.#end(closedError());
    return this.release();
  }

  /** Repeats the request with the same id, which keeps its place in the queue. */
  async #awaitGrant({ waitMs = Infinity, permits = 1, owner = "" }: LockOptions): Promise<void> {
    const end = performance.now() + checkRange("waitMs", waitMs, 0, Infinity);
    const query = {
      lease: `${this.#leaseMs}ms`,
      permits: checkRange("permits", permits, 1, 1_000),
      owner: checkText("owner", owner) || undefined,
    };
    const headers = { "idempotency-key": this.id };
    const { signal } = this;
    for (let failures = 0; ;) {
      const mayWait = waitMs > 0 && this.#cluster.wasReached;
      const waitUntil = mayWait ? Math.min(end, performance.now() + MAX_WAIT_MS) : undefined;
      try {
        this.#grant = (await this.#call("POST", { query, headers, waitUntil, signal })) ?? this.#grant;
        signal.throwIfAborted();
        if (this.#msUntil(HELD_PART) > 0) return this.#schedule();
        throw new NotDoneError(localProblem("lease-expired", "The lease was over before it was confirmed."));
      } catch (error) {
        const problem = error instanceof NotDoneError && !signal.aborted ? error.problem : undefined;
        const timedOut = problem?.type === "lock-timeout";
        const canRetry = problem && (timedOut || isTemporary(problem) || problem.type === "lease-expired");
        if (!canRetry || !this.#cluster.wasReached || performance.now() >= end) {
          // An attempt without a response may have acquired the lock.
          await this.#sendRelease(ABANDON_MS);
          if (!problem) throw error;
          if (timedOut) throw new LockTimeoutError(problem, `'${this.name}' was not acquired, because others hold it.`);
          const reason =
            problem.status === 504 ? "The cluster did not confirm the request. Try again." : problem.detail;
          throw new NotDoneError(problem, `'${this.name}' was not acquired. ${reason}`);
        }
        if (!timedOut) await sleep(backoffMs(++failures));
      }
    }
  }

  /** Does not release the lock. Otherwise the next holder could start while this one still stops. */
  #lose(reason: string): void {
    if (this.signal.aborted) return;
    this.#openLeases.delete(this);
    const detail = `The lock '${this.name}' is lost, because ${reason}. Stop the work that it protects.`;
    this.#end(new LockLostError(localProblem("lock-lost", detail), detail, { cause: this.#renewalFailure }));
  }

  #end(reason?: unknown): void {
    this.#timers.forEach(clearTimeout);
    this.#ended.abort(reason);
  }

  #msUntil(part: number): number {
    return Math.max(0, this.#grant.startedAt + this.#leaseMs * part - performance.now());
  }

  #schedule(renewalMs = this.#msUntil(RENEWAL_PART)): void {
    this.#timers.forEach(clearTimeout);
    this.#timers = [
      setTimeout(() => void this.#renew(), renewalMs),
      setTimeout(() => this.#lose("it was not renewed in time"), this.#msUntil(HELD_PART)),
    ];
  }

  async #renew(): Promise<void> {
    if (!this.isHeld()) return;
    try {
      // Even a short lease must have the time to get past a paused node.
      const attemptMs = this.#leaseMs / 5;
      const grant = await this.#call("PUT", { query: { lease_id: this.id }, attemptMs, signal: this.signal });
      this.#renewalFailure = undefined;
      // A delayed copy of the first request can acquire the lock again, after others have held it.
      if (grant?.fencingNumber !== this.fencingNumber) return this.#lose("it has expired, or somebody has released it");
      if (!this.isHeld()) return;
      this.#grant = grant;
      this.#schedule();
    } catch (error) {
      this.#renewalFailure = error;
      if (this.isHeld()) this.#schedule(this.#leaseMs / 50);
    }
  }

  async #sendRelease(timeoutMs: number): Promise<void> {
    const deadline = performance.now() + timeoutMs;
    this.#openLeases.add(this);
    await this.#call("DELETE", { query: { lease_id: this.id }, deadline, survivesClose: true }).catch(() => {});
    this.#openLeases.delete(this);
  }

  #call(method: Call<Grant>["method"], call: Partial<Call<Grant>>): Promise<Grant | undefined> {
    return this.#cluster.call({
      ...call,
      method,
      kind: "lock",
      path: `/v1/locks/${encodePath(this.name)}`,
      query: { ...call.query, prefix: this.prefix },
      decode({ status, body }, sentAt) {
        if (status !== 200) return undefined;
        const lease = decodeJson<{ fencing_number: string; waited_ms?: number }>(body);
        return { fencingNumber: BigInt(lease.fencing_number), startedAt: sentAt + (lease.waited_ms ?? 0) };
      },
    });
  }
}
