import { randomUUID } from "node:crypto";
import { hostname } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { check, checkKey, checkOptions, checkRange, checkText } from "./arguments.js";
import { backoffMs, type Call, type Cluster } from "./cluster.js";
import { isTemporary, notDone, NotDoneError } from "./errors.js";
import { ABANDON_MS, expiredError, type Grant, Lease, LeaseClock, type LeaseOptions } from "./lease.js";
import { decodeJson, encodePath } from "./wire.js";

export interface LockOptions extends LeaseOptions {
  /** How long to wait for the lock. By default there is no limit. With 0, the call does not wait. */
  waitMs?: number | undefined;
  /** The most holders at a time. The default is 1. */
  permits?: number | undefined;
  /** A text that others can read, such as your address. The default is `PID@HOST`. */
  owner?: string | undefined;
  /** The start of the lock's key, which decides the permission. The default is `locks/`. */
  prefix?: string | undefined;
}

/** Behind a load balancer, only the end of a wait shows that a node is paused. */
const MAX_WAIT_MS = 5_000;

export class LockLease extends Lease {
  readonly #id = randomUUID();
  readonly #name: string;
  readonly #prefix: string;
  readonly #waitMs: number;
  readonly #query: { lease: string; permits: number; owner: string | undefined };

  constructor(cluster: Cluster, openLeases: Set<Lease>, name: string, options: LockOptions) {
    checkOptions(options, ["leaseMs", "waitMs", "permits", "owner", "prefix", "signal"]);
    const { waitMs = Infinity, permits = 1, owner = `${process.pid}@${hostname()}`, prefix = "locks/" } = options;
    check(checkText("prefix", prefix).endsWith("/"), "'prefix' must end with a slash.");
    super(cluster, openLeases, prefix + checkKey(name), options);
    this.#name = name;
    this.#prefix = prefix;
    this.#waitMs = checkRange("waitMs", waitMs, 0, Infinity);
    this.#query = {
      lease: `${this.leaseMs}ms`,
      permits: checkRange("permits", permits, 1, 1_000),
      owner: checkText("owner", owner) || undefined,
    };
  }

  get condition(): object {
    return { lock: this.#name, prefix: this.#prefix, lease: this.#id, fencing_number: this.fencingNumber };
  }

  /** Repeats the request with the same id, which keeps its place in the queue. */
  protected async requestGrant(): Promise<Grant> {
    const end = performance.now() + this.#waitMs;
    const headers = { "idempotency-key": this.#id };
    const { signal } = this;
    for (let failures = 0; ;) {
      const mayWait = this.#waitMs > 0 && this.cluster.wasReached;
      const waitUntil = mayWait ? Math.min(end, performance.now() + MAX_WAIT_MS) : undefined;
      try {
        const grant = await this.#call("POST", { query: this.#query, headers, waitUntil, signal });
        signal.throwIfAborted();
        if (grant && this.isUsable(grant)) return grant;
        throw expiredError();
      } catch (error) {
        const problem = error instanceof NotDoneError && !signal.aborted ? error.problem : undefined;
        const timedOut = problem?.type === "lock-timeout";
        const canRetry = problem && (timedOut || isTemporary(problem) || problem.type === "lease-expired");
        if (!canRetry || !this.cluster.wasReached || performance.now() >= end) {
          // An attempt without a response may have acquired the lock.
          await this.sendRelease(ABANDON_MS);
          if (!problem) throw error;
          let reason = timedOut ? "Others hold it or wait for it." : problem.detail;
          if (problem.status === 504) reason = "The cluster did not confirm the request. Try again.";
          throw notDone({ ...problem, detail: `'${this.key}' was not acquired. ${reason}` });
        }
        if (!timedOut) await sleep(backoffMs(++failures));
      }
    }
  }

  protected async requestRenewal(call: Partial<Call<unknown>>): Promise<number | undefined> {
    const grant = await this.#call("PUT", { ...call, query: { lease_id: this.#id } });
    // A delayed copy of the first request can acquire the lock again, after others have held it.
    return grant?.fencingNumber === this.fencingNumber ? grant.startedAt : undefined;
  }

  protected requestRelease(call: Partial<Call<unknown>>): Promise<unknown> {
    return this.#call("DELETE", { ...call, query: { lease_id: this.#id } });
  }

  #call(method: Call<Grant>["method"], call: Partial<Call<unknown>>): Promise<Grant | undefined> {
    const clock = new LeaseClock();
    return this.cluster.call({
      ...call,
      method,
      kind: "lock",
      path: `/v1/locks/${encodePath(this.#name)}`,
      query: { ...call.query, prefix: this.#prefix },
      decode({ status, body }, sentAt) {
        if (status !== 200) return undefined;
        const lease = decodeJson<{ fencing_number: number; waited_ms?: number }>(body);
        check(Number.isSafeInteger(lease.fencing_number), "A rounded fencing number would protect nothing.");
        return { fencingNumber: lease.fencing_number, startedAt: sentAt + (lease.waited_ms ?? 0), clock };
      },
    });
  }
}
