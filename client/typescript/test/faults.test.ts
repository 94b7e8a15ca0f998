import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import http from "node:http";
import { test } from "node:test";
import { BatchError, type Lease, LockLostError, NotDoneError, OutcomeUnknownError } from "../src/index.js";
import type { Trivet, WatchEvent } from "../src/index.js";
import { connect, type Exchange, listen, proxy, realSetInterval } from "./fixtures.js";

const increments = {
  call: (db: Trivet, key: string) => db.increment(key),
  transaction: (db: Trivet, key: string) => db.transaction().increment(key).commit(),
  batch: (db: Trivet, key: string) => db.batch().increment(key).execute(),
};

for (const [name, increment] of Object.entries(increments)) {
  test(`applies a ${name} once if its answer is lost`, async (t) => {
    const urls = await proxy(t, (exchange, count) => (count === 1 ? exchange.loseAnswer() : exchange.forward()));
    const { db, key } = connect(t, { urls });
    await increment(db, key);
    assert.equal((await db.get(key))?.text(), "1");
  });

  test(`corrects a wrong clock in a ${name}`, async (t) => {
    const { db, key } = connect(t, { urls: await proxy(t, (exchange) => exchange.forward()) });
    const { now } = Date;
    let errorMs = 0;
    t.mock.method(Date, "now", () => now() + errorMs);
    for (errorMs of [-3_600_000, 3_600_000]) await increment(db, key);
    assert.equal((await db.get(key))?.text(), "2");
  });

  test(`takes no new idempotency key for a ${name} in doubt`, async (t) => {
    const urls = await proxy(t, (exchange, count) => (count === 1 ? exchange.loseAnswer() : exchange.forward()));
    const { db, key } = connect(t, { urls });
    const { now } = Date;
    t.mock.method(Date, "now", () => now() - 3_600_000);
    const error = await increment(db, key).catch((error: unknown) => error);
    assert.ok((error instanceof BatchError ? error.errors.get(key) : error) instanceof OutcomeUnknownError);
  });
}

test("tells 'not done' from 'outcome unknown' by all attempts", async (t) => {
  const firstAnswers: [(exchange: Exchange) => void, typeof NotDoneError][] = [
    [(exchange) => exchange.refuse(503, "unavailable", { outcome: "not-done" }), NotDoneError],
    [(exchange) => exchange.refuse(504, "outcome-unknown", { outcome: "unknown" }), OutcomeUnknownError],
    [({ response }) => response.writeHead(503).end("A proxy's page"), OutcomeUnknownError],
    [({ response }) => response.end("A login page"), OutcomeUnknownError],
  ];
  for (const [answer, expected] of firstAnswers) {
    const last = await proxy(t, (exchange) => exchange.refuse(507, "disk-full", { outcome: "not-done" }));
    const { db, key } = connect(t, { urls: ["http://127.0.0.1:1", await proxy(t, answer), last] });
    await assert.rejects(db.put(key, ""), expected);
  }
});

test("reports an aborted write as unknown once it was sent", async (t) => {
  const abort = new AbortController();
  const { db, key } = connect(t, { urls: await proxy(t, () => abort.abort("stop")) });
  await assert.rejects(db.put(key, "", { signal: abort.signal }), { name: "OutcomeUnknownError", cause: "stop" });
});

test("leaves a silent node, and avoids it afterwards", async (t) => {
  t.mock.method(globalThis, "setInterval", realSetInterval);
  const urls = [await listen(t, http.createServer()), await proxy(t, (each) => each.refuse(404, "no-such-key"))];
  const { db, key } = connect(t, { urls });
  assert.equal(await db.get(key), undefined);
  assert.deepEqual(db.urls, urls.toReversed());
});

test("does not take the lost get of a replay for an absent key", async (t) => {
  const replay = JSON.stringify({ replayed: true, results: [{ key: "a" }, { key: "a" }] });
  const { db } = connect(t, { urls: await proxy(t, ({ response }) => response.end(replay)) });
  const results = await db.transaction().get("a").delete("a").commit();
  assert.throws(() => results.get("a"), /was committed/);
});

test("gives only a large transaction more time at its first node", async (t) => {
  const urls = await proxy(t, (exchange) => exchange.refuse(400, exchange.timeoutMs > 1_200 ? "slow" : "quick"));
  const { db, key } = connect(t, { urls });
  await assert.rejects(db.transaction().put(key, "").commit(), /quick/);
  await assert.rejects(db.transaction().put(key, Buffer.alloc(100_000)).commit(), /slow/);
});

test("retries the failed operations of a batch at another node", async (t) => {
  const cutOff = await proxy(t, ({ response }) => response.end('{"results":[{"status":503}]}'));
  const { db, key } = connect(t, { urls: [cutOff, await proxy(t, (exchange) => exchange.forward())] });
  assert.equal((await db.batch().increment(key).execute()).sum(key), 1n);
});

test("does not wait for a lock at a wrong URL", async (t) => {
  const { db, key } = connect(t, { urls: "http://127.0.0.1:1", timeoutMs: 100 });
  await assert.rejects(db.lock(key), NotDoneError);
});

test("finishes a running release before it closes", async (t) => {
  const { db, key } = connect(t);
  const lease = await db.lock(key, { leaseMs: 600_000 });
  await Promise.all([lease.release(), db.close()]);
  await connect(t).db.lock(key, { waitMs: 0 });
});

test("reports the loss of a lock although the work fails", async (t) => {
  const { db, key } = connect(t);
  const work = () => db.close().then(() => Promise.reject("failed"));
  await assert.rejects(db.withLock(key, work), { name: "LockLostError", cause: "failed" });
});

const renewals: Record<string, (exchange: Exchange) => void> = {
  "is refused": (exchange) => exchange.refuse(404, "no-such-lease"),
  "has another fencing number": ({ response }) => response.end('{"fencing_number":2}'),
  "gets no answer": () => {},
};

for (const [name, renew] of Object.entries(renewals)) {
  test(`loses a lock if its renewal ${name}`, async (t) => {
    const urls = await proxy(t, (exchange) =>
      exchange.request.method === "PUT" ? renew(exchange) : exchange.response.end('{"fencing_number":1}'),
    );
    const { db, key } = connect(t, { urls });
    const work = (lease: Lease) => once(lease.signal, "abort");
    await assert.rejects(db.withLock(key, work, { leaseMs: 1_000 }), LockLostError);
  });
}

test("counts a lease from its last renewal, and notices its end without a timer", async (t) => {
  let now = 0;
  t.mock.method(performance, "now", () => now);
  const requests = new EventEmitter();
  const urls = await proxy(t, ({ response }, count) => {
    // The first two answers are so late that the next renewal is due at once.
    if (count <= 2) now += 30_000;
    response.end('{"fencing_number":1}');
    if (count === 3) requests.emit("second renewal");
  });
  const { db, key } = connect(t, { urls });
  const [lease] = await Promise.all([db.lock(key, { leaseMs: 100_000 }), once(requests, "second renewal")]);
  now = 109_999;
  assert.equal(lease.isHeld(), true);
  now = 110_000;
  assert.equal(lease.isHeld(), false);
});

/** Applies events to the state, until the condition holds. */
async function follow(events: AsyncIterator<WatchEvent>, state: Map<string, string>, until: (type: string) => boolean) {
  while (true) {
    const event: WatchEvent = (await events.next()).value;
    if (event.type === "reset") state.clear();
    if (event.type === "put") state.set(event.key, event.entry.text());
    if (event.type === "delete") state.delete(event.key);
    if (until(event.type)) return;
  }
}

for (const resumes of [true, false]) {
  test(`catches up with a watch that ${resumes ? "resumes" : "cannot resume"}`, async (t) => {
    let stream: Exchange | undefined;
    const urls = await proxy(t, (exchange) => {
      if (exchange.request.url!.startsWith("/v1/watch")) stream = exchange;
      if (!resumes && exchange.request.url!.includes("since=")) exchange.refuse(400, "malformed-parameter");
      else exchange.forward();
    });
    const { db, key } = connect(t, { urls });
    const abort = new AbortController();
    const state = new Map<string, string>();
    await db.put(key, "old");
    const events = db.watch(key, { existing: true, signal: abort.signal });
    await follow(events, state, (type) => type === "ready");
    assert.deepEqual([...state], [[key, "old"]]);

    stream!.response.destroy();
    await follow(events, state, (type) => type === "interrupted");
    const large = "ü".repeat(5_000);
    await db.transaction().delete(key).put(`${key}/large`, large).commit();
    await follow(events, state, () => !state.has(key) && state.size > 0);
    assert.deepEqual([...state], [[`${key}/large`, large]]);
    assert.equal(stream!.request.url!.includes("since="), resumes);

    const rest = follow(events, state, () => false);
    abort.abort();
    await assert.rejects(rest, { name: "AbortError" });
  });
}
