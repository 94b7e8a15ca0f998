import type { Reply } from "./node.js";
import { decodeJson, Entry, type Item, type Query } from "./wire.js";

/** The entries of one moment, by key. */
export class Snapshot extends Map<string, Entry> {
  #etag: string | undefined;
  #query: Query = {};

  /** Undefined if a node of release 1.2 has answered. */
  get etag(): string | undefined {
    return this.#etag;
  }

  /** @internal */
  static of({ body, message }: Reply, query: Query): Snapshot {
    const entries = decodeJson<{ keys: Item[] }>(body).keys.map((item) => new Entry(item));
    const snapshot = new Snapshot(entries.map((entry) => [entry.key, entry]));
    snapshot.#etag = message.headers.etag;
    snapshot.#query = query;
    return snapshot;
  }

  /** @internal */
  static queryOf(snapshot: Snapshot): Query {
    return snapshot.#query;
  }
}
