import { isUint8Array } from "node:util/types";

export interface CallOptions {
  /** Ends the call with the signal's reason. A write that was already sent ends with an `OutcomeUnknownError`. */
  signal?: AbortSignal | undefined;
}

export interface Conditions {
  /** Writes only if the key has this ETag. With `*`, writes only if the key exists. */
  ifMatch?: string;
  /** Writes only if the key does not exist. */
  ifAbsent?: boolean;
}

export interface Repeatable {
  /** Repeats a write after an `OutcomeUnknownError`. Pass that error's key, and the same arguments as before. */
  idempotencyKey?: string | undefined;
}

export interface PutOptions {
  /** The key expires after this time. A put without it clears the expiry. */
  ttlMs?: number | undefined;
  contentType?: string | undefined;
}

export interface IncrementOptions {
  /** A new counter expires after this time. An existing counter keeps its expiry. */
  ttlMs?: number | undefined;
  /** Refuses to lower the counter below this number. */
  min?: number | bigint | undefined;
  /** Refuses to raise the counter above this number. */
  max?: number | bigint | undefined;
}

export const DAY_MS = 86_400_000;

export function check(holds: boolean, message: string): asserts holds {
  if (!holds) throw new TypeError(message);
}

/** Without this check, a misspelt `ttlMs` would create a key that never expires. */
export function checkOptions(options: object, known: string[]): void {
  check(typeof options === "object" && !Array.isArray(options), `Pass the options as { ${known.join(", ")} }.`);
  for (const name of Object.keys(options)) {
    check(known.includes(name), `The option '${name}' is unknown here. The options are [${known.join(", ")}].`);
  }
}

/** An unpaired surrogate would become U+FFFD, and so name another key. */
export function checkText(name: string, text: string): string {
  check(typeof text === "string" && text.isWellFormed(), `'${name}' must be a string without unpaired surrogates.`);
  return text;
}

export function checkKey(key: string): string {
  const size = Buffer.byteLength(checkText("key", key));
  check(size >= 1 && size <= 1024, `A key must have 1 to 1,024 bytes, but this one has ${size}.`);
  return key;
}

export function checkHeader(name: string, value: string): string {
  check(typeof value === "string" && /^[ -~]+$/.test(value), `'${name}' must be a string of printable ASCII.`);
  return value;
}

export function checkEtag(etag = ""): string {
  check(/^(\*|"[!#-~]+")$/.test(etag), "'ifMatch' must be *, or an ETag with its quotes, as in Entry.etag.");
  return etag;
}

export function checkRange(name: string, value: number, min: number, max = Number.MAX_SAFE_INTEGER): number {
  check(typeof value === "number" && value >= min && value <= max, `'${name}' must be from ${min} to ${max}.`);
  return Math.ceil(value);
}

function int64(name: string, value: number | bigint | undefined): string | undefined {
  if (value === undefined) return undefined;
  const fits = typeof value === "bigint" ? BigInt.asIntN(64, value) === value : Number.isSafeInteger(value);
  check(fits, `'${name}' must be a safe integer, or a bigint of 64 bits.`);
  return String(value);
}

export function ttlField(ttlMs: number | undefined): string | undefined {
  return ttlMs === undefined ? undefined : `${checkRange("ttlMs", ttlMs, 1)}ms`;
}

/** TypeScript's library lacks the types for the source text of JSON. */
const { rawJSON } = JSON as unknown as { rawJSON(text: string): unknown };

/** Many programs define `BigInt.prototype.toJSON`, which has already turned `value` into a string. */
function writeBigint(this: Record<string, unknown>, name: string, value: unknown): unknown {
  return typeof this[name] === "bigint" ? rawJSON(String(this[name])) : value;
}

/** Like `JSON.parse`, but returns a bigint for each whole number that a number could round. */
export function parseExactly<T>(json: string): T {
  return JSON.parse(json, (_name, value, { source = "" }: { source?: string } = {}) =>
    /^-?\d+$/.test(source) && !Number.isSafeInteger(value) ? BigInt(source) : value,
  );
}

export function toJson(value: unknown): string {
  const json: string | undefined = JSON.stringify(value, writeBigint);
  check(json !== undefined, `A value of the type ${typeof value} cannot be stored as JSON.`);
  return json;
}

/** Refuses an undefined `ifMatch`. Otherwise `ifMatch: entry?.etag` would write without any condition. */
export function conditionFields(options: Conditions) {
  check(!("ifMatch" in options && options.ifAbsent), "'ifMatch' and 'ifAbsent' cannot both hold.");
  return {
    if_match: "ifMatch" in options ? checkEtag(options.ifMatch) : undefined,
    if_none_match: options.ifAbsent ? "*" : undefined,
  };
}

/** Copies the value, so that a retry sends the same bytes even if the caller reuses its array. */
export function putFields(value: string | Uint8Array, options: PutOptions, otherOptions: string[]) {
  checkOptions(options, ["ttlMs", "contentType", ...otherOptions]);
  const isText = typeof value === "string";
  check(isText || isUint8Array(value), "A value must be a string or a Uint8Array. For other types, use putJson.");
  const type = options.contentType ?? (isText ? "text/plain; charset=utf-8" : "application/octet-stream");
  const body: Buffer = Buffer.from(isText ? checkText("value", value) : value);
  return { body, type: checkHeader("contentType", type), ttl: ttlField(options.ttlMs) };
}

export function incrementFields(by: number | bigint, options: IncrementOptions, otherOptions: string[]) {
  checkOptions(options, ["ttlMs", "min", "max", ...otherOptions]);
  const { min, max, ttlMs } = options;
  check((min ?? -Infinity) <= (max ?? Infinity), "'min' and 'max' must be integers, and 'min' must not exceed 'max'.");
  return { by: int64("by", by), min: int64("min", min), max: int64("max", max), ttl: ttlField(ttlMs) };
}
