import type { CallOptions } from "./arguments.js";
import * as args from "./arguments.js";
import type { Call, Cluster } from "./cluster.js";
import { type History, toHistory } from "./history.js";
import type { Reply } from "./node.js";
import { Snapshot } from "./snapshot.js";
import { decodeJson, encodePath, Entry, type Item, keyPath, type Query, toEntry } from "./wire.js";

export interface RangeOptions extends CallOptions {
  /** Leaves out the keys below this whole key. */
  start?: string | undefined;
  /** Leaves out this whole key, and those above it. */
  end?: string | undefined;
}

export interface ListOptions extends RangeOptions {
  reverse?: boolean | undefined;
  /** Ends the list after this many results. */
  limit?: number | undefined;
  /** With `/`, leaves out the keys in subfolders. */
  delimiter?: string | undefined;
}

export interface WaitOptions extends CallOptions {
  /** From 100 ms to 30 s, which is the default. */
  waitMs?: number | undefined;
}

const PAGE_KEYS = 500;
const MAX_WAIT_MS = 30_000;

type Page = { keys: Item[]; folders?: string[]; count: number; deleted: number; next?: string };
type PagedCall = Omit<Call<unknown>, "decode">;

/** The calls that only read. Views and watches are built on them. */
export class Reader {
  readonly #cluster: Cluster;

  /** @internal */
  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Returns undefined if the key does not exist. Sees every write that was confirmed before the call. */
  async get(key: string, options: CallOptions = {}): Promise<Entry | undefined> {
    args.checkOptions(options, ["signal"]);
    const decode = (reply: Reply) => (reply.status === 404 ? undefined : toEntry(key, reply));
    return this.#cluster.call({ method: "GET", path: keyPath(key), signal: options.signal, decode });
  }

  /** Returns the key's versions, newest first. An operator must have turned on the history for its prefix. */
  async history(key: string, options: CallOptions = {}): Promise<History> {
    args.checkOptions(options, ["signal"]);
    const path = `/v1/history/${encodePath(args.checkKey(key))}`;
    return this.#cluster.call({ ...options, method: "GET", path, decode: ({ body }) => toHistory(key, body) });
  }

  /** Yields the entries in byte order, and reads each page when it is needed. A list can show half a transaction. */
  list(prefix = "", options: ListOptions = {}): AsyncGenerator<Entry, void, void> {
    return this.#list(prefix, options, true, ({ keys }) => keys.map((item) => new Entry(item)));
  }

  /** Like `list`, but reads no values. With the `delimiter` `/`, each subfolder appears once, with its slash. */
  keys(prefix = "", options: ListOptions = {}): AsyncGenerator<string, void, void> {
    const order = (a: string, b: string) => Buffer.compare(Buffer.from(a), Buffer.from(b)) * (options.reverse ? -1 : 1);
    const namesOf = ({ keys, folders = [] }: Page) => [...keys.map(({ key }) => key), ...folders].sort(order);
    return this.#list(prefix, options, false, namesOf);
  }

  async count(prefix = "", options: RangeOptions = {}): Promise<number> {
    const query = rangeQuery(prefix, options);
    return addUp(this.#cluster, { method: "GET", path: "/v1/count", query, signal: options.signal }, "count");
  }

  /** Returns the keys as they were at one moment. Fails if there are more than 10,000. */
  async snapshot(prefix = "", options: RangeOptions = {}): Promise<Snapshot> {
    const query = { ...rangeQuery(prefix, options), values: true, consistency: "snapshot" };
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
      waitUntil: performance.now() + args.checkRange("waitMs", options.waitMs ?? MAX_WAIT_MS, 100, MAX_WAIT_MS),
      signal: options.signal,
      decode: (reply) => (reply.status === 304 ? known : Snapshot.of(reply, query)),
    });
  }

  async *#list<T>(prefix: string, options: ListOptions, values: boolean, read: (page: Page) => T[]) {
    const { reverse, delimiter, limit = Infinity, signal } = options;
    const range = rangeQuery(prefix, options, ["reverse", "limit", "delimiter"]);
    let left = args.checkRange("limit", limit, 1, Infinity);
    const query = { ...range, values, reverse, delimiter, limit: Math.min(left, PAGE_KEYS) };
    for await (const item of pages(this.#cluster, { method: "GET", path: "/v1/kv", query, signal }, read)) {
      yield item;
      if (--left === 0) return;
    }
  }
}

export async function addUp(cluster: Cluster, call: PagedCall, field: "count" | "deleted"): Promise<number> {
  let sum = 0;
  for await (const number of pages(cluster, call, (page) => [args.checkRange(field, page[field], 0)])) sum += number;
  return sum;
}

async function* pages<T>(cluster: Cluster, call: PagedCall, read: (page: Page) => T[]): AsyncGenerator<T, void, void> {
  const decode = ({ body }: Reply) => {
    const page = decodeJson<Page>(body);
    return { items: read(page), next: page.next };
  };
  let after: string | undefined;
  do {
    const page = await cluster.call({ ...call, kind: "slow", query: { ...call.query, after }, decode });
    // After one page of a deletion, a failure cannot mean that nothing was changed.
    if (call.write) call.write.inDoubt = true;
    yield* page.items;
    after = page.next;
  } while (after !== undefined);
}

export function rangeQuery(prefix: string, options: RangeOptions, otherOptions: string[] = []): Query {
  args.checkOptions(options, ["start", "end", "signal", ...otherOptions]);
  return { prefix: args.checkText("prefix", prefix), start: options.start, end: options.end };
}
