import type { IncomingMessage } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { type CallOptions, check } from "./arguments.js";
import { backoffMs, type Cluster } from "./cluster.js";
import { isTemporary, localProblem, notDone, NotDoneError } from "./errors.js";
import { abortWith, isEventStream, onAbort, type RemoteNode } from "./node.js";
import type { Reader } from "./reader.js";
import { decodeJson, Entry, type Item } from "./wire.js";

export interface WatchOptions extends CallOptions {
  /** Starts with a `reset`, and so reports the keys that already exist. */
  existing?: boolean | undefined;
  /** Starts after the event with this `position` instead, or with a `reset` if that is not possible. */
  since?: string | undefined;
}

/** A watch with the `position` as `since` reports all later events, and may repeat some earlier events. */
export type WatchEvent = Happening & { position: string | undefined };

type Happening =
  | { type: "put"; key: string; entry: Entry }
  | { type: "delete" | "expire"; key: string }
  /** Forget all keys. A `put` for each existing key follows, and then `ready`. */
  | { type: "reset" }
  /** The watch is connected, and reports every later change. */
  | { type: "ready" }
  /** The watch has lost its node, and connects again. Your state may be stale until the next `ready`. */
  | { type: "interrupted"; error: NotDoneError };

const HEARTBEAT_MS = 500;
const SILENT_HEARTBEATS = 3;
/** A watch fails if so many streams end before its first `ready`, as behind a proxy that buffers them. */
const MAX_FIRST_STREAMS = 5;

type Frame = Partial<Record<string, string>>;

/** An iterator of events, which resumes at another node until you leave its loop, or close it or its client. */
export class Watch implements AsyncIterableIterator<WatchEvent>, Disposable {
  readonly #signal: AbortSignal | undefined;
  readonly #ended: AbortController;
  readonly #events: AsyncGenerator<WatchEvent, void, void>;
  #first: IteratorResult<WatchEvent, void> | undefined;

  /** @internal */
  constructor(db: Reader, cluster: Cluster, prefix: string, options: WatchOptions) {
    this.#signal = options.signal;
    this.#ended = abortWith(options.signal ? [options.signal, cluster.closed] : [cluster.closed]);
    this.#events = follow(db, cluster, prefix, { ...options, signal: this.#ended.signal });
  }

  /** @internal The first event proves that a node reports every later change. */
  async start(): Promise<Watch> {
    this.#first = await this.next();
    this.#ended.signal.throwIfAborted();
    return this;
  }

  async next(): Promise<IteratorResult<WatchEvent, void>> {
    const first = this.#first;
    this.#first = undefined;
    try {
      this.#ended.signal.throwIfAborted();
      return first ?? (await this.#events.next());
    } catch (error) {
      const wasClosed = this.#ended.signal.aborted && !this.#signal?.aborted;
      this.close();
      if (wasClosed) return { done: true, value: undefined };
      throw error;
    }
  }

  /** Ends the iteration, also while it waits for an event. An open watch keeps the process alive. */
  close(): void {
    this.#ended.abort();
  }

  async return(): Promise<IteratorResult<WatchEvent, void>> {
    this.close();
    return { done: true, value: undefined };
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  [Symbol.dispose](): void {
    this.close();
  }
}

/** An event id counts only after the caller has taken everything before it. So a new stream can always resume there. */
async function* follow(db: Reader, cluster: Cluster, prefix: string, options: WatchOptions) {
  const { signal, existing } = options;
  let position = options.since || undefined;
  let listsAfterGap = existing || position !== undefined;
  let started = false;
  for (let failures = 1; ; failures++) {
    let ready = false;
    try {
      for await (const { event, data = "{}", id } of stream(cluster, prefix, position, signal)) {
        cluster.throwIfAborted({ signal });
        const item = decodeJson<Item & { resumed?: boolean }>(data);
        // A reset before "ready" needs no action, because "ready" then reports the gap too.
        if (event === "ready" || (event === "reset" && ready)) {
          if (listsAfterGap && !item.resumed) {
            position = undefined;
            for await (const each of listAll(db, prefix, signal)) {
              started = true;
              yield { ...each, position };
            }
          }
          started = ready = listsAfterGap = true;
          failures = 1;
          yield { type: "ready", position: id } as const;
        } else if (ready || position !== undefined) {
          const change = await toChange(db, event, item, signal);
          started ||= change !== undefined;
          if (change) yield { ...change, position };
        }
        if (ready && id) position = id;
      }
    } catch (error) {
      cluster.throwIfAborted({ signal });
      if (!(error instanceof NotDoneError)) throw error;
      const { status, type } = error.problem;
      // A proxy may send any error while its nodes restart.
      const fromProxy = type === "unexpected-response" && status !== 401 && status !== 403;
      const canRetry =
        type === "stream-ended" || (started && (isTemporary(error.problem) || fromProxy || type === "no-token"));
      if (position !== undefined && (status === 400 || status === 414)) position = undefined;
      else if (!canRetry || (!started && failures === MAX_FIRST_STREAMS)) throw error;
      if (ready) yield { type: "interrupted", error, position } as const;
      await sleep(backoffMs(failures));
    }
  }
}

async function* listAll(db: Reader, prefix: string, signal?: AbortSignal): AsyncGenerator<Happening> {
  const entries = db.list(prefix, { signal });
  // The caller forgets its keys at the reset, so that waits until lists work.
  let next = await entries.next();
  yield { type: "reset" };
  for (; !next.done; next = await entries.next()) yield { type: "put", key: next.value.key, entry: next.value };
}

async function toChange(db: Reader, type: unknown, item: Item, signal?: AbortSignal): Promise<Happening | undefined> {
  const { key } = item;
  if (type === "delete" || type === "expire") return { type, key };
  if (type !== "put") return undefined;
  // Events lack large values. If the key is gone by now, a later event says why.
  const entry = item.value ? new Entry(item) : await db.get(key, { signal });
  return entry && { type, key, entry };
}

/** Reads the events of one connection, and always ends with an error. */
async function* stream(cluster: Cluster, prefix: string, since?: string, signal?: AbortSignal): AsyncGenerator<Frame> {
  const [message, node] = await cluster.call({
    method: "GET",
    path: "/v1/watch",
    kind: "watch",
    query: { prefix, since, values: true, heartbeat: `${HEARTBEAT_MS}ms` },
    signal,
    decode({ message }, _sentAt, node): [IncomingMessage, RemoteNode] {
      check(isEventStream(message), "The response must be an event stream.");
      return [message, node];
    },
  });
  const stopListening = onAbort(signal ? [signal] : [], () => message.destroy());
  let reason = "the node has closed it";
  try {
    signal?.throwIfAborted();
    yield* readFrames(message);
  } catch (error) {
    reason = String(error);
  } finally {
    stopListening();
    message.destroy();
  }
  cluster.throwIfAborted({ signal });
  node.demote();
  throw notDone(localProblem("stream-ended", `The stream from ${node.url} has ended (${reason}).`));
}

/** Reads only on demand. So silence counts only while the caller waits for an event. */
async function* readFrames(message: IncomingMessage): AsyncGenerator<Frame> {
  const chunks: AsyncIterator<string> = message.setEncoding("utf8")[Symbol.asyncIterator]();
  let frame: Frame = {};
  let partialLine = "";
  while (true) {
    let missed = 0;
    const ticker = setInterval(() => {
      if (++missed === SILENT_HEARTBEATS) message.destroy(new Error("no heartbeat"));
    }, HEARTBEAT_MS);
    const chunk = await chunks.next().finally(() => clearInterval(ticker));
    if (chunk.done) return;
    const lines = (partialLine + chunk.value).split(/\r?\n/);
    partialLine = lines.pop()!;
    for (const line of lines) {
      const colon = line.indexOf(":");
      if (colon > 0) frame[line.slice(0, colon)] = line.slice(colon + 1).trim();
      if (line !== "") continue;
      yield frame;
      frame = {};
    }
  }
}
