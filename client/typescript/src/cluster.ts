import { setTimeout as sleep } from "node:timers/promises";
import { type CallOptions, checkHeader, checkRange, DAY_MS } from "./arguments.js";
import { closedError, isTemporary, localProblem, notDone, type Problem, serverProblem } from "./errors.js";
import { IdempotencyKeys, type WriteCertainty } from "./idempotency.js";
import { type Attempt, onAbort, RemoteNode, type Reply } from "./node.js";
import { settingsOf, type TrivetOptions } from "./settings.js";
import { decodeJson, encodeQuery, type Query } from "./wire.js";

export interface Call<T> extends CallOptions {
  method: "GET" | "PUT" | "POST" | "DELETE";
  path: string;
  /** A slow call gets more time at its first node. Locks, waits and watches never wait for a free connection. */
  kind?: "slow" | "lock" | "watch" | undefined;
  query?: Query;
  headers?: Record<string, string | undefined>;
  body?: Buffer;
  write?: WriteCertainty | undefined;
  /** The node may wait for a lock or a change until this time. All times are those of `performance.now()`. */
  waitUntil?: number | undefined;
  deadline?: number | undefined;
  /** Limits the first attempt. Each further attempt gets this much more. */
  attemptMs?: number | undefined;
  survivesClose?: boolean;
  /** Also receives the 404 for an absent key or lease. If it throws, the response is not from Trivet. */
  decode(reply: Reply, sentAt: number, node: RemoteNode): T;
}

/** Nodes queue larger bodies, and reject them if the timeout is short. */
const MAX_QUICK_BYTES = 64 << 10;
const MIN_NODE_TIMEOUT_MS = 100;
const FIRST_NODE_TIMEOUT_MS = 1_200;
const MAX_NODE_TIMEOUT_MS = 20_000;
/** The time for a node's explanation of its timeout to arrive. */
const RESPONSE_MS = 200;
/** A retry with less time could only turn "not done" into "unknown". */
export const MIN_RETRY_MS = MIN_NODE_TIMEOUT_MS + RESPONSE_MS;

/** Sends a call to one node after another, until the call has a result or its time is over. */
export class Cluster {
  /** Whether any node has ever answered. Until then, the URLs may be wrong. */
  wasReached = false;
  readonly keys = new IdempotencyKeys();
  readonly timeoutMs: number;
  readonly #nodes: RemoteNode[];
  readonly #token: TrivetOptions["token"];
  readonly #headers: TrivetOptions["headers"];
  readonly #closed = new AbortController();
  readonly closed: AbortSignal = this.#closed.signal;

  constructor(options: TrivetOptions) {
    const { urls, tls, token } = settingsOf(options);
    this.#nodes = urls.map((url) => new RemoteNode(url, tls));
    this.#token = token;
    this.#headers = options.headers;
    this.timeoutMs = checkRange("timeoutMs", options.timeoutMs ?? 10_000, MIN_NODE_TIMEOUT_MS, DAY_MS);
  }

  get nodes(): RemoteNode[] {
    return this.#nodes.toSorted((a, b) => a.rank - b.rank);
  }

  async call<T>(call: Call<T>): Promise<T> {
    const deadline = call.deadline ?? (call.waitUntil ?? performance.now()) + this.timeoutMs;
    const failedNodes = new Set<RemoteNode>();
    this.throwIfAborted(call);
    const headers = await this.#commonHeaders(call, deadline);
    this.throwIfAborted(call);
    for (let count = 1; ; count++) {
      if (failedNodes.size === this.#nodes.length) failedNodes.clear();
      const node = this.nodes.find((each) => !failedNodes.has(each))!;
      const outcome = await this.#send(node, call, this.#prepare(call, headers, count, deadline));
      if ("result" in outcome) return outcome.result;
      const { problem, date } = outcome;
      const canRetry = call.write?.recover(problem, date) ?? isTemporary(problem);
      this.throwIfAborted(call);
      if (isTemporary(problem)) {
        node.demote();
        failedNodes.add(node);
      }
      const pauseMs = count <= 2 && problem.type !== "overloaded" ? 0 : backoffMs(count);
      if (!canRetry || performance.now() + pauseMs + MIN_RETRY_MS > deadline) {
        throw call.write?.toError(problem) ?? notDone(problem);
      }
      await sleep(pauseMs);
      this.throwIfAborted(call);
    }
  }

  async #commonHeaders(call: Call<unknown>, deadline: number): Promise<Record<string, string>> {
    try {
      const further = Object.entries(this.#headers?.() ?? {}).map(([name, value]) => [name, checkHeader(name, value)]);
      const token = typeof this.#token === "function" ? await this.#limit(this.#token(), call, deadline) : this.#token;
      if (token) further.push(["authorization", `Bearer ${checkHeader("token", token.trim())}`]);
      return Object.fromEntries(further);
    } catch (cause) {
      this.throwIfAborted(call);
      const problem = localProblem("no-token", "The function for the token or the headers has failed.");
      throw call.write?.toError(problem, { cause }) ?? notDone(problem, { cause });
    }
  }

  async #limit<T>(result: T | Promise<T>, call: Call<unknown>, deadline: number): Promise<T> {
    const late = Promise.withResolvers<never>();
    const fail = () => late.reject(new Error("No token has arrived in time."));
    using _timer = setTimeout(fail, Math.max(1, deadline - performance.now()));
    const stopListening = onAbort(this.#signalsOf(call), fail);
    return await Promise.race([result, late.promise]).finally(stopListening);
  }

  #prepare(call: Call<unknown>, common: Record<string, string>, count: number, callDeadline: number): Attempt {
    const now = performance.now();
    const deadline = Math.min(callDeadline, now + (call.attemptMs ?? Infinity) * count);
    const waitMs = call.waitUntil === undefined ? 0 : Math.max(MIN_NODE_TIMEOUT_MS, Math.ceil(call.waitUntil - now));
    // A node gets only part of the time, because it may be cut off from a cluster that works.
    const leftMs = deadline - now - waitMs - RESPONSE_MS;
    const isSlow = call.kind === "slow" || (call.body?.length ?? 0) > MAX_QUICK_BYTES;
    const partMs = isSlow ? (leftMs * 2) / 3 : FIRST_NODE_TIMEOUT_MS * count;
    const timeoutMs = Math.ceil(Math.max(MIN_NODE_TIMEOUT_MS, Math.min(partMs, leftMs, MAX_NODE_TIMEOUT_MS)));
    const timeout = call.kind === "watch" ? undefined : `${timeoutMs}ms`;
    const query = { ...call.query, timeout, wait: waitMs > 0 ? `${waitMs}ms` : undefined };
    const headers = { ...common, "idempotency-key": call.write?.key, ...call.headers };
    return {
      method: call.method,
      path: `${call.path}?${encodeQuery(query)}`,
      headers: Object.fromEntries(Object.entries(headers).filter(([, value]) => value !== undefined)),
      body: call.body,
      unqueued: call.kind === "lock" || call.kind === "watch" || waitMs > 0,
      patience: Math.ceil(count / this.#nodes.length),
      limitMs: waitMs + timeoutMs + RESPONSE_MS,
      deadline,
      signals: this.#signalsOf(call),
    };
  }

  async #send<T>(node: RemoteNode, call: Call<T>, attempt: Attempt): Promise<Outcome<T>> {
    const startedAt = performance.now();
    let reply: Reply | undefined;
    try {
      reply = await node.send(attempt);
      const isUnchanged = reply.status === 304 && call.method === "GET" && call.waitUntil !== undefined;
      const problem = reply.status < 300 || isUnchanged ? undefined : readProblem(reply);
      this.wasReached ||= problem?.type !== "unexpected-response";
      if (problem && problem.type !== "no-such-key" && problem.type !== "no-such-lease") {
        return { problem, date: reply.message.headers.date };
      }
      return { result: call.decode(reply, startedAt, node) };
    } catch (error) {
      if (call.write && attempt.sentAt !== undefined) call.write.inDoubt = true;
      if (reply) return { problem: serverProblem(reply.status) };
      const { message, code } = error as NodeJS.ErrnoException;
      const detail = `The last attempt failed at ${node.url} (${message || code}). Check the URLs and nodes.`;
      return { problem: localProblem("unreachable", detail) };
    }
  }

  #signalsOf({ signal, survivesClose }: Partial<Call<unknown>>): AbortSignal[] {
    if (survivesClose) return [];
    return signal ? [signal, this.#closed.signal] : [this.#closed.signal];
  }

  throwIfAborted(call: Partial<Call<unknown>>): void {
    const signal = this.#signalsOf(call).find(({ aborted }) => aborted);
    if (signal && call.write?.inDoubt) {
      throw call.write.toError(localProblem("aborted", "The call was aborted."), { cause: signal.reason });
    }
    signal?.throwIfAborted();
  }

  close(): void {
    this.#closed.abort(closedError());
    this.#nodes.forEach((node) => node.close());
  }
}

type Outcome<T> = { result: T } | { problem: Problem; date?: string | undefined };

function readProblem({ status, body }: Reply): Problem {
  try {
    return serverProblem(status, decodeJson(body));
  } catch {
    const problem = serverProblem(status);
    // A node and most proxies answer plain HTTP on an HTTPS port with a text.
    const needsHttps = status === 400 && body.includes("HTTPS");
    return needsHttps ? { ...problem, detail: "The port serves only HTTPS. Use https:// in its URL." } : problem;
  }
}

/** Returns a random pause that doubles with each failure. The default is short, for pauses that ignore an abort. */
export function backoffMs(failures: number, longestMs = 250): number {
  return (Math.min(longestMs, 5 * 2 ** failures) * (1 + Math.random())) / 2;
}
