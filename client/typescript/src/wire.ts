import { check, checkKey } from "./arguments.js";
import type { Problem } from "./errors.js";
import type { Reply } from "./node.js";

/** A key in a list, an event, or the results of a batch or a transaction. */
export interface Item {
  key: string;
  etag: string;
  version: number;
  type: string;
  fencing_number?: number | undefined;
  modified_at?: string | undefined;
  expires_at?: string | undefined;
  value?: { text: string } | { base64: string };
  status?: number;
  counter?: string;
  problem?: Problem;
}

export type Query = Record<string, string | number | bigint | boolean | undefined>;

/** Encodes dots too, because proxies rewrite paths such as `/..`. */
export function encodePath(text: string): string {
  return encodeURIComponent(text).replaceAll(".", "%2E");
}

export function keyPath(key: string): string {
  return `/v1/kv/${encodePath(checkKey(key))}`;
}

export function encodeQuery(query: Query): string {
  return Object.entries(query)
    .flatMap(([name, value]) => (value === undefined ? [] : `${name}=${encodeURIComponent(String(value))}`))
    .join("&");
}

// JSON.parse rounds 64-bit numbers, so they pass through it as strings. The two patterns cannot match inside a key or
// a value, because quotes are escaped there.
export function decodeJson<T>(body: Buffer | string): T {
  return JSON.parse(body.toString().replace(/"counter":\s*(-?\d+)/g, '"counter":"$1"'));
}

export function encodeJson(body: object): Buffer {
  return Buffer.from(JSON.stringify(body).replace(/"(by|min|max)":"(-?\d+)"/g, '"$1":$2'));
}

/** One state of a key. */
export class Entry {
  readonly key: string;
  /** Changes whenever the value is written. Pass it as `ifMatch` for a compare-and-set. */
  readonly etag: string;
  /** Is 1 for a new key, and one more after each change. */
  readonly version: number;
  readonly contentType: string;
  /** The time of the last write. */
  readonly modifiedAt: Date | undefined;
  readonly expiresAt: Date | undefined;
  readonly value: Uint8Array;
  /** Grows with each change, even across a deletion. */
  readonly fencingNumber: number | undefined;

  /** @internal */
  constructor(item: Item, value = decodeValue(item.value!)) {
    this.key = item.key;
    this.etag = item.etag;
    this.version = item.version;
    this.contentType = item.type;
    this.fencingNumber = Number.isSafeInteger(item.fencing_number) ? item.fencing_number : undefined;
    this.modifiedAt = item.modified_at === undefined ? undefined : new Date(item.modified_at);
    this.expiresAt = item.expires_at === undefined ? undefined : new Date(item.expires_at);
    // A small Buffer is a slice of Node's shared pool, which `value.buffer` would expose.
    this.value = value.length === value.buffer.byteLength ? value : Buffer.from(new Uint8Array(value).buffer);
  }

  /** Throws a `TypeError` if the value is not UTF-8. */
  text(): string {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(this.value);
  }

  /** Parses the value, without checking that it is a `T`. */
  json<T = unknown>(): T {
    return JSON.parse(this.text());
  }
}

export function versionOf({ message: { headers } }: Reply) {
  const version = Number(headers["trivet-version"]);
  check(headers.etag !== undefined && version > 0, "A key must have an ETag and a version.");
  return { etag: headers.etag, version };
}

export function toEntry(key: string, reply: Reply): Entry {
  const { headers } = reply.message;
  const item = {
    key,
    type: headers["content-type"] ?? "",
    fencing_number: Number(headers["trivet-fencing-number"]),
    modified_at: headers["trivet-modified-at"]?.toString(),
    expires_at: headers["trivet-expires-at"]?.toString(),
  };
  return new Entry({ ...item, ...versionOf(reply) }, reply.body);
}

function decodeValue(value: NonNullable<Item["value"]>): Buffer {
  return "text" in value ? Buffer.from(value.text) : Buffer.from(value.base64, "base64");
}
