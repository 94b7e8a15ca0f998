import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import type { AddressInfo } from "node:net";
import { mock, type TestContext } from "node:test";
import { Trivet, type TrivetOptions } from "../src/index.js";

// The client measures silence with intervals. Without them, a slow machine causes no retry that changes an outcome.
export const realSetInterval = setInterval;
mock.method(globalThis, "setInterval", () => {});

/** Connects with the cluster of `TRIVET_URL`. The key is new, and can also serve as a prefix. */
export function connect(t: TestContext, options: TrivetOptions = {}) {
  const db = new Trivet({ timeoutMs: 25_000, ...options });
  t.after(() => db.close());
  return { db, key: `typescript-test/${randomUUID()}` };
}

export async function collect<T>(items: AsyncIterable<T>): Promise<T[]> {
  const all = [];
  for await (const item of items) all.push(item);
  return all;
}

/** Sends a request for which the client has no call. */
export async function request(t: TestContext, method: string, path: string): Promise<any> {
  const { TRIVET_TOKEN } = process.env;
  const url = await proxy(t, (exchange) => exchange.forward());
  const headers = TRIVET_TOKEN ? { authorization: `Bearer ${TRIVET_TOKEN}` } : {};
  const response = await fetch(url + path, { method, headers });
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

/** One request at a proxy. */
export class Exchange {
  constructor(
    readonly request: http.IncomingMessage,
    readonly response: http.ServerResponse,
  ) {}

  /** Passes the request to the cluster, and by default the answer to the client. */
  forward(onAnswer = (answer: http.IncomingMessage) => this.reply(answer)): void {
    const { TRIVET_URL = "http://127.0.0.1:8000", TRIVET_CACERT } = process.env;
    const url = TRIVET_URL.split(",")[0]!;
    const { method, headers } = this.request;
    // A slow node must not give up either.
    const path = this.request.url!.replace(/timeout=\d+ms/, "timeout=20s");
    const options = { method, path, headers, ca: TRIVET_CACERT && readFileSync(TRIVET_CACERT) };
    const upstream = (url.startsWith("https") ? https : http).request(url, options, onAnswer);
    this.response.on("close", () => upstream.destroy());
    this.request.pipe(upstream).on("error", () => this.response.destroy());
  }

  get timeoutMs(): number {
    return Number(/timeout=(\d+)ms/.exec(this.request.url!)?.[1]);
  }

  reply(answer: http.IncomingMessage): void {
    answer.pipe(this.response.writeHead(answer.statusCode!, answer.headers));
  }

  loseAnswer(): void {
    this.forward(() => this.response.destroy());
  }

  refuse(status: number, type: string, fields: object = {}): void {
    this.response.writeHead(status).end(JSON.stringify({ type: `urn:trivet:problem:${type}`, ...fields }));
  }
}

/** Returns the URL of a proxy for the cluster. It counts the requests from 1, and leaves out health checks. */
export async function proxy(t: TestContext, handle: (exchange: Exchange, count: number) => void): Promise<string> {
  let count = 0;
  const server = http.createServer((request, response) => {
    // The proxy's URL has a path, as if several services shared the host.
    request.url = /^\/store(\/.*)/.exec(request.url!)?.[1] ?? "/outside-the-proxy";
    if (request.url === "/health/ready") response.end();
    else handle(new Exchange(request, response), ++count);
  });
  return `${await listen(t, server)}/store`;
}

export async function listen(t: TestContext, server: http.Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}
