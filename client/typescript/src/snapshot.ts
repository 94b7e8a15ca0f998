import { check } from "./arguments.js";
import type { Reply } from "./node.js";
import { decodeJson, Entry, type Item, type Query } from "./wire.js";

/** The entries of one moment, by key. */
export class Snapshot extends Map<string, Entry> {
  #etag = "";
  #query: Query = {};

  get etag(): string {
    return this.#etag;
  }

  /** @internal */
  static of({ body, message }: Reply, query: Query): Snapshot {
    check(message.headers.etag !== undefined, "A snapshot must have an ETag.");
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
