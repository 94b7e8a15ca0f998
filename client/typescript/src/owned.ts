import { check, putFields } from "./arguments.js";
import type { Call, Cluster } from "./cluster.js";
import { ConditionFailedError } from "./errors.js";
import { WriteCertainty } from "./idempotency.js";
import { ABANDON_MS, expiredError, type Grant, Lease, LeaseClock, type LeaseOptions } from "./lease.js";
import type { Reply } from "./node.js";
import { keyPath } from "./wire.js";

export interface OwnedOptions extends LeaseOptions {
  contentType?: string | undefined;
}

/** How a registration creates its key. The key must be absent, or have the `etag` of that registration's lost lease. */
export interface Creation {
  etag?: string | undefined;
  /** By this time the old key has expired, and a new cluster could repeat its ETag. */
  etagUntil?: number;
  idempotencyKey?: string | undefined;
}

/** Every request requires the owner's ETag, so not even a late request can harm a successor. */
export class KeyLease extends Lease {
  readonly #put: { body: Buffer; type: string };
  readonly #creation: Creation;
  #etag: string | undefined;

  constructor(
    cluster: Cluster,
    openLeases: Set<Lease>,
    key: string,
    value: string | Uint8Array,
    options: OwnedOptions,
    creation: Creation = {},
  ) {
    super(cluster, openLeases, key, options);
    check(!("ttlMs" in options), "An owned key has no 'ttlMs'. Use 'leaseMs'.");
    this.#put = putFields(value, options, ["leaseMs", "signal"]);
    this.#creation = creation;
  }

  get replacement(): Creation {
    return { etag: this.#etag, etagUntil: performance.now() + this.leaseMs };
  }

  get condition(): object {
    return { key: this.key, if_match: this.#etag };
  }

  /** Sends the write, but does not start the renewals. */
  write(): Promise<Grant> {
    // The lease counts from before the first attempt, because a retry may only repeat that attempt's answer.
    const startedAt = performance.now();
    const clock = new LeaseClock();
    const { etag, idempotencyKey } = this.#creation;
    const decode = ({ message: { headers } }: Reply) => {
      const fencingNumber = Number(headers["trivet-fencing-number"]);
      check(headers.etag !== undefined && Number.isSafeInteger(fencingNumber), "A key must have both of these.");
      this.#etag = headers.etag;
      return { fencingNumber, startedAt, clock };
    };
    const { body, type } = this.#put;
    const headers = { "content-type": type, "if-match": etag, "if-none-match": etag ? undefined : "*" };
    const write = new WriteCertainty(this.cluster.keys, idempotencyKey);
    const call = { path: keyPath(this.key), query: { ttl: `${this.leaseMs}ms` }, headers, body, write, decode };
    return this.cluster.call({ ...call, method: "PUT", signal: this.signal });
  }

  protected async requestGrant(): Promise<Grant> {
    const grant = await this.write();
    if (this.isUsable(grant)) return grant;
    await this.sendRelease(ABANDON_MS);
    throw expiredError();
  }

  protected requestRenewal(call: Partial<Call<unknown>>): Promise<number | undefined> {
    return this.#ifOwned("POST", { ...call, query: { touch: "", ttl: `${this.leaseMs}ms` } });
  }

  protected async requestRelease(call: Partial<Call<unknown>>): Promise<unknown> {
    // A new cluster could repeat the ETag of a key that has expired.
    return this.#etag && !this.isLongOver() && this.#ifOwned("DELETE", call);
  }

  async #ifOwned(method: "POST" | "DELETE", call: Partial<Call<unknown>>): Promise<number | undefined> {
    const headers = { "if-match": this.#etag };
    const decode = ({ message }: Reply, sentAt: number) => (message.headers.etag === this.#etag ? sentAt : undefined);
    try {
      return await this.cluster.call({ ...call, method, kind: "lock", path: keyPath(this.key), headers, decode });
    } catch (error) {
      if (error instanceof ConditionFailedError) return undefined;
      throw error;
    }
  }
}
