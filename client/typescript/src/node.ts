import { setMaxListeners } from "node:events";
import http from "node:http";
import https from "node:https";
import type { SecureContext } from "node:tls";

const TICK_MS = 200;
const SILENT_TICKS = 3;
const PROBE_TIMEOUT_MS = 3_000;
const SILENCE_PENALTY_MS = 30_000;
const MAX_CONNECTIONS = 64;
/** Nodes close idle connections only after more than 30 s. */
const IDLE_MS = 25_000;

export interface Attempt {
  method: string;
  path: string;
  headers: http.OutgoingHttpHeaders;
  body: Buffer | undefined;
  /** Whether the request bypasses the limit on connections, because it is urgent or stays open for long. */
  unqueued: boolean;
  /** Multiplies the silence after which the node counts as paused. */
  patience: number;
  /** The time for the response, counted from sending. */
  limitMs: number;
  deadline: number;
  signals: AbortSignal[];
  /** Set once the node may have received the request. */
  sentAt?: number;
}

/** The body of an event stream is empty. Its events are still in `message`. */
export interface Reply {
  status: number;
  message: http.IncomingMessage;
  body: Buffer;
}

/** One address with its connections. `fetch` is of no use here, because it rewrites the key `..`. */
export class RemoteNode {
  /** Calls prefer the node with the lowest rank, so they stay with one node until it fails. */
  rank = 0;
  readonly url: string;
  readonly #origin: URL;
  readonly #basePath: string;
  readonly #transport: typeof http | typeof https;
  readonly #queued: http.Agent;
  readonly #unqueued: http.Agent;
  #responses = 0;
  #probing = false;

  constructor(url: string, secureContext: SecureContext) {
    this.url = url;
    this.#origin = new URL("/", url);
    this.#basePath = url.slice(this.#origin.origin.length);
    this.#transport = this.#origin.protocol === "https:" ? https : http;
    const options = { keepAlive: true, timeout: IDLE_MS, secureContext };
    this.#queued = new this.#transport.Agent({ ...options, maxSockets: MAX_CONNECTIONS });
    this.#unqueued = new this.#transport.Agent(options);
  }

  demote(penaltyMs = 0): void {
    this.rank = Math.max(this.rank, performance.now() + penaltyMs);
  }

  async send(attempt: Attempt): Promise<Reply> {
    const { method, path, headers } = attempt;
    const agent = attempt.unqueued ? this.#unqueued : this.#queued;
    const request = this.#transport.request(this.#origin, { method, path: this.#basePath + path, headers, agent });
    request.once("socket", (socket) => {
      const markSent = () => (attempt.sentAt = performance.now());
      if (socket.connecting) socket.once(this.#transport === https ? "secureConnect" : "connect", markSent);
      else markSent();
    });
    let stopSupervising = () => {};
    try {
      const reply = await new Promise<Reply>((resolve, reject) => {
        stopSupervising = this.#supervise(attempt, (reason) => reject(new Error(reason)));
        request.on("response", (message) => readReply(message).then(resolve, reject));
        request.on("error", reject).end(attempt.body);
      });
      if (reply.status < 500) this.#responses++;
      return reply;
    } catch (error) {
      request.destroy();
      throw error;
    } finally {
      stopSupervising();
    }
  }

  /**
   * A slow response alone does not end an attempt early, because retries add load. The node must also fail a probe.
   * Silence is counted in ticks, so that a blocked event loop does not count against the node.
   */
  #supervise(attempt: Attempt, fail: (reason: string) => void): () => void {
    let responses = this.#responses;
    let silentTicks = 0;
    const ticker = setInterval(() => {
      silentTicks = responses === this.#responses ? silentTicks + 1 : 0;
      responses = this.#responses;
      if (silentTicks >= SILENT_TICKS * attempt.patience) {
        this.demote(SILENCE_PENALTY_MS);
        fail("no response, and the health check has failed");
      } else if (performance.now() > (attempt.sentAt ?? Infinity) + attempt.limitMs) fail("no response in time");
      else if (silentTicks > 0) this.#probe();
    }, TICK_MS);
    const timer = setTimeout(fail, Math.max(1, attempt.deadline - performance.now()), "no response in time");
    const stopListening = onAbort(attempt.signals, () => fail("aborted"));
    return () => {
      clearInterval(ticker);
      clearTimeout(timer);
      stopListening();
    };
  }

  #probe(): void {
    if (this.#probing) return;
    this.#probing = true;
    const options = { agent: this.#unqueued, signal: AbortSignal.timeout(PROBE_TIMEOUT_MS) };
    const request = this.#transport.get(`${this.url}/health/ready`, options, (message) => {
      message.resume();
      if (message.statusCode! < 500) this.#responses++;
    });
    // A failed probe counts as silence.
    request.on("error", () => {}).on("close", () => (this.#probing = false));
  }

  close(): void {
    this.#queued.destroy();
    this.#unqueued.destroy();
  }
}

function readReply(message: http.IncomingMessage): Promise<Reply> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    const finish = () => resolve({ status: message.statusCode!, message, body: Buffer.concat(chunks) });
    message.on("error", reject);
    if (isEventStream(message)) finish();
    else message.on("data", (chunk: Buffer) => chunks.push(chunk)).on("end", finish);
  });
}

/** A stored value can have any content type, but it always has an ETag. */
export function isEventStream({ headers }: http.IncomingMessage): boolean {
  return headers.etag === undefined && (headers["content-type"] ?? "").startsWith("text/event-stream");
}

/** Returns a controller that also aborts with any of the signals. Abort it in the end, to remove its listeners. */
export function abortWith(signals: AbortSignal[]): AbortController {
  const controller = new AbortController();
  const follow = () => signals.forEach((signal) => signal.aborted && controller.abort(signal.reason));
  controller.signal.addEventListener("abort", onAbort(signals, follow));
  follow();
  return controller;
}

/** Returns a function that removes the listener. */
export function onAbort(signals: AbortSignal[], listener: () => void): () => void {
  for (const signal of signals) {
    setMaxListeners(Infinity, signal);
    signal.addEventListener("abort", listener);
  }
  return () => signals.forEach((signal) => signal.removeEventListener("abort", listener));
}
