import { EventEmitter, once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { CallOptions } from "./arguments.js";
import { backoffMs } from "./cluster.js";
import { isTemporary, NotDoneError } from "./errors.js";
import { abortWith } from "./node.js";
import type { Reader } from "./reader.js";
import type { Snapshot } from "./snapshot.js";
import type { Entry } from "./wire.js";

/** Only the end of a wait shows that nothing has changed. */
const WAIT_MS = 5_000;
/** A snapshot of changing keys holds back their writes, so a view must not ask without a break. */
const PAUSE_AFTER_CHANGE_MS = 100;

export interface Change {
  snapshot: Snapshot;
  /** The keys that were written or have disappeared since the previous change that you got. */
  keys: ReadonlySet<string>;
}

/** A local copy of the keys with a prefix. It never gives up, and keeps its keys during an outage. */
export class View implements Disposable {
  /** One moment of the keys. A change replaces this object, so read related keys from the same `snapshot`. */
  snapshot!: Snapshot;
  /** The snapshot has every write from before this time. */
  currentAt!: Date;
  /** The reason why the view is not updated at present. */
  error: Error | undefined;
  readonly #updates = new EventEmitter().setMaxListeners(Infinity);
  readonly #closed: AbortController;

  /** @internal */
  constructor(clientClosed: AbortSignal) {
    this.#closed = abortWith([clientClosed]);
    this.#closed.signal.addEventListener("abort", () => this.#updates.emit("update"));
  }

  /** Returns the local state of a key, without a request. The key includes the prefix. */
  get(key: string): Entry | undefined {
    return this.snapshot.get(key);
  }

  /** Yields the present state, and then each newer state. If you are slow, it skips the states in between. */
  async *changes(): AsyncGenerator<Change, void, void> {
    let seen = this.snapshot;
    yield { snapshot: seen, keys: new Set(seen.keys()) };
    while (!this.#closed.signal.aborted) {
      if (this.snapshot === seen) await once(this.#updates, "update");
      const before = seen;
      seen = this.snapshot;
      const keys = new Set([...before.keys(), ...seen.keys()].filter((key) => differ(before.get(key), seen.get(key))));
      if (keys.size > 0) yield { snapshot: seen, keys };
    }
  }

  /** Stops the updates, and ends all iterations. An open view keeps the process alive. */
  close(): void {
    this.#closed.abort();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  /** @internal */
  async start(db: Reader, prefix: string, options: CallOptions): Promise<View> {
    try {
      await this.#refresh(() => db.snapshot(prefix, options));
    } catch (error) {
      this.close();
      throw error;
    }
    void this.#follow(db, prefix);
    return this;
  }

  async #refresh(read: () => Promise<Snapshot>): Promise<void> {
    // A node promises only that its answer is newer than the request.
    const askedAt = new Date();
    this.snapshot = await read();
    this.currentAt = askedAt;
    this.error = undefined;
    this.#updates.emit("update");
  }

  async #follow(db: Reader, prefix: string): Promise<void> {
    const { signal } = this.#closed;
    const pause = (ms: number) => sleep(ms, undefined, { signal }).catch(() => {});
    for (let failures = 0; !signal.aborted;) {
      const known = this.snapshot;
      try {
        const wait = () => db.waitForChange(known, { waitMs: WAIT_MS, signal });
        // After a failure, a wait would delay the news that the view is current again.
        await this.#refresh(failures === 0 ? wait : () => db.snapshot(prefix, { signal }));
        failures = 0;
        if (this.snapshot !== known) await pause(PAUSE_AFTER_CHANGE_MS);
      } catch (error) {
        const problem = error instanceof NotDoneError ? error.problem : undefined;
        if (!signal.aborted) this.error = error as Error;
        await pause(backoffMs(++failures + 5, problem && isTemporary(problem) ? 2_000 : 30_000));
      }
    }
  }
}

/** A touch is not a change. The value counts too, because a new cluster can repeat the ETags of an old one. */
function differ(a: Entry | undefined, b: Entry | undefined): boolean {
  return !a || !b || a.etag !== b.etag || Buffer.compare(a.value, b.value) !== 0;
}
