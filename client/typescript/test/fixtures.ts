import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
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
export async function request(method: string, path: string): Promise<any> {
  const { TRIVET_URL = "http://127.0.0.1:8000", TRIVET_TOKEN, TRIVET_CACERT } = process.env;
  const url = TRIVET_URL.split(",")[0] + path;
  const headers = TRIVET_TOKEN ? { authorization: `Bearer ${TRIVET_TOKEN}` } : {};
  const options = { method, headers, ca: TRIVET_CACERT && readFileSync(TRIVET_CACERT) };
  const [response] = await once((url.startsWith("https") ? https : http).request(url, options).end(), "response");
  const body = await text(response);
  if (response.statusCode >= 300) throw new Error(body);
  return JSON.parse(body);
}

/** One request at a scripted node. */
export class Exchange {
  constructor(
    readonly request: http.IncomingMessage,
    readonly response: http.ServerResponse,
  ) {}

  get timeoutMs(): number {
    return Number(/timeout=(\d+)ms/.exec(this.request.url!)?.[1]);
  }

  refuse(status: number, type: string, fields: object = {}): void {
    this.response.writeHead(status).end(JSON.stringify({ type: `urn:trivet:problem:${type}`, ...fields }));
  }
}

/** Returns the URL of a node that follows a script. It counts the requests from 1, and leaves out health checks. */
export async function scripted(t: TestContext, handle: (exchange: Exchange, count: number) => void): Promise<string> {
  let count = 0;
  const server = http.createServer((request, response) => {
    // The URL has a path, as if several services shared the host.
    if (!request.url!.startsWith("/store/")) response.writeHead(404).end();
    else if (request.url === "/store/health/ready") response.end();
    else handle(new Exchange(request, response), ++count);
  });
  return `${await listen(t, server)}/store`;
}

export async function listen(t: TestContext, server: http.Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}
