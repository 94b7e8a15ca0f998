import { type CallOptions, checkKey, checkRange, DAY_MS } from "./arguments.js";
import type { Call, Cluster } from "./cluster.js";
import { closedError, localProblem, LockLostError, NotDoneError } from "./errors.js";
import { onAbort } from "./node.js";

export interface LeaseOptions extends CallOptions {
  /** A holder that stops renewing loses its lease after this time. From 1 s to 1 day; the default is 15 s. */
  leaseMs?: number | undefined;
}

/** The last fifth of a lease covers differences between the workers' clocks, and gives the holder time to stop. */
const HELD_PART = 0.8;
const RENEWAL_PART = 0.25;
/** Timers stand still while the machine is suspended, so a long one would report the loss late. */
const MAX_EXPIRY_TIMER_MS = 1_000;
/** The time to remove a grant that the caller does not get. */
export const ABANDON_MS = 1_000;

export function expiredError(): NotDoneError {
  return new NotDoneError(localProblem("lease-expired", "The lease was over before it was confirmed."));
}

/**
 * The clock of `performance.now()`, plus the time for which this machine has been suspended since the clock's creation.
 * Only the wall clock shows that time. Create a clock before you ask for a lease or its renewal.
 */
export class LeaseClock {
  // Here and below, the order of the two readings keeps a stall between them from counting as a suspension.
  readonly #offset = -performance.now() + Date.now();
  #suspendedMs = 0;

  /** Never goes back, even if the wall clock does. */
  now(): number {
    this.#suspendedMs = Math.max(this.#suspendedMs, Date.now() - performance.now() - this.#offset);
    return performance.now() + this.#suspendedMs;
  }
}

export interface Grant {
  fencingNumber: number;
  /** The earliest time at which the cluster can have started the lease. */
  startedAt: number;
  clock: LeaseClock;
}

/** A held lock or an owned key. It renews itself, and keeps the process alive, until it is released or lost. */
export abstract class Lease implements AsyncDisposable {
  readonly key: string;
  protected readonly cluster: Cluster;
  protected readonly leaseMs: number;
  /** The client ends these leases, and awaits their running releases, before it closes its connections. */
  readonly #openLeases: Set<Lease>;
  readonly #ended = new AbortController();
  #grant: Grant = { fencingNumber: 0, startedAt: -Infinity, clock: new LeaseClock() };
  #timers: NodeJS.Timeout[] = [];
  #renewalFailure: unknown;
  #released: Promise<void> | undefined;

  /** @internal */
  constructor(cluster: Cluster, openLeases: Set<Lease>, key: string, { leaseMs = 15_000 }: LeaseOptions) {
    this.cluster = cluster;
    this.key = checkKey(key);
    this.leaseMs = checkRange("leaseMs", leaseMs, 1_000, DAY_MS);
    this.#openLeases = openLeases;
  }

  /** @internal Holds in a transaction as long as this lease lasts. */
  abstract get condition(): object;
  protected abstract requestGrant(): Promise<Grant>;
  /** Returns the new start of the lease, or undefined if the lease has ended. */
  protected abstract requestRenewal(call: Partial<Call<unknown>>): Promise<number | undefined>;
  protected abstract requestRelease(call: Partial<Call<unknown>>): Promise<unknown>;

  /** Is above the numbers of all earlier holders. Other systems can use it to refuse a former holder. */
  get fencingNumber(): number {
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

  /** Releases the lock, or deletes the key. Never fails: if the cluster cannot be reached, the lease expires. */
  release(): Promise<void> {
    this.#end();
    return (this.#released ??= this.sendRelease(this.cluster.timeoutMs));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }

  /** @internal */
  async acquire(signal: AbortSignal | undefined): Promise<this> {
    this.#openLeases.add(this);
    const stopListening = onAbort(signal ? [signal] : [], () => this.#end(signal?.reason));
    try {
      this.cluster.throwIfAborted({ signal });
      this.#grant = await this.requestGrant();
      this.signal.throwIfAborted();
      this.#schedule();
      return this;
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
    if (this.fencingNumber !== 0) {
      this.#lose("the client was closed");
      return this.#released;
    }
    this.#end(closedError());
    return this.release();
  }

  /** Does not release the lease. Otherwise the next holder could start while this one still stops. */
  #lose(reason: string): void {
    if (this.signal.aborted) return;
    this.#openLeases.delete(this);
    const detail = `The lease of '${this.key}' is lost, because ${reason}. Stop the work that it protects.`;
    this.#end(new LockLostError(localProblem("lease-lost", detail), detail, { cause: this.#renewalFailure }));
  }

  #end(reason?: unknown): void {
    this.#timers.forEach(clearTimeout);
    this.#ended.abort(reason);
  }

  /** Whether a further lease has passed since the loss. */
  protected isLongOver(): boolean {
    return this.fencingNumber !== 0 && this.#msUntil(HELD_PART + 1) <= 0;
  }

  protected isUsable(grant: Grant): boolean {
    return this.#msUntil(HELD_PART, grant) > 0;
  }

  #msUntil(part: number, { startedAt, clock } = this.#grant): number {
    return Math.max(0, startedAt + this.leaseMs * part - clock.now());
  }

  #schedule(renewalMs = this.#msUntil(RENEWAL_PART)): void {
    this.#timers.forEach(clearTimeout);
    this.#timers = [setTimeout(() => void this.#renew(), renewalMs)];
    this.#awaitExpiry();
  }

  #awaitExpiry(): void {
    const waitMs = Math.min(MAX_EXPIRY_TIMER_MS, this.#msUntil(HELD_PART));
    this.#timers[1] = setTimeout(() => this.isHeld() && this.#awaitExpiry(), waitMs);
  }

  async #renew(): Promise<void> {
    if (!this.isHeld()) return;
    try {
      // Even a short lease must have the time to get past a paused node.
      const attemptMs = this.leaseMs / 5;
      const clock = new LeaseClock();
      const startedAt = await this.requestRenewal({ attemptMs, signal: this.signal });
      this.#renewalFailure = undefined;
      if (startedAt === undefined) return this.#lose("it has expired, or somebody else has ended it");
      if (!this.isHeld()) return;
      this.#grant = { ...this.#grant, startedAt, clock };
      this.#schedule();
    } catch (error) {
      this.#renewalFailure = error;
      if (this.isHeld()) this.#schedule(this.leaseMs / 50);
    }
  }

  protected async sendRelease(timeoutMs: number): Promise<void> {
    const deadline = performance.now() + timeoutMs;
    this.#openLeases.add(this);
    await this.requestRelease({ deadline, survivesClose: true }).catch(() => {});
    this.#openLeases.delete(this);
  }
}
