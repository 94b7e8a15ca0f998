import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import http from "node:http";
import { tmpdir } from "node:os";
import { test } from "node:test";
import { BatchError, type Lease, LockLostError, NotDoneError, OutcomeUnknownError } from "../src/index.js";
import type { Trivet, TrivetError, WatchEvent } from "../src/index.js";
import { connect, type Exchange, listen, proxy, realSetInterval } from "./fixtures.js";

const increments = {
  call: (db: Trivet, key: string, options = {}) => db.increment(key, 1, options),
  transaction: (db: Trivet, key: string, options = {}) => db.transaction().increment(key).commit(options),
  batch: (db: Trivet, key: string, options = {}) => db.batch().increment(key, 1, options).execute(),
};

function loseThenRefuse(exchange: Exchange, count: number): void {
  if (count === 1) exchange.loseAnswer();
  else if (count === 2) exchange.refuse(403, "forbidden");
  else exchange.forward();
}

for (const [name, increment] of Object.entries(increments)) {
  test(`applies a ${name} once if its answer is lost`, async (t) => {
    const urls = await proxy(t, (exchange, count) => (count === 1 ? exchange.loseAnswer() : exchange.forward()));
    const { db, key } = connect(t, { urls });
    await increment(db, key);
    assert.equal((await db.get(key))?.text(), "1");
  });

  test(`resolves the unknown outcome of a ${name} with a later call`, async (t) => {
    const { db, key } = connect(t, { urls: await proxy(t, loseThenRefuse) });
    const failure = await increment(db, key).catch((error: unknown) => error);
    const error = failure instanceof BatchError ? failure.errors.get(key) : failure;
    assert.ok(error instanceof OutcomeUnknownError && error.idempotencyKey);
    await increment(db, key, { idempotencyKey: error.idempotencyKey });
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

test("applies a transaction once if you commit it again after an unknown outcome", async (t) => {
  const { db, key } = connect(t, { urls: await proxy(t, loseThenRefuse) });
  const transaction = db.transaction().increment(key);
  await assert.rejects(transaction.commit(), OutcomeUnknownError);
  assert.throws(() => transaction.delete("another"), /outcome is unknown/);
  assert.equal((await transaction.commit()).replayed, true);
});

test("names the full quota, and does not retry", async (t) => {
  for (const quota of ["shop/", undefined]) {
    const urls = await proxy(t, (each, count) =>
      each.refuse(507, count <= 2 ? "disk-full" : "retried", { quota, outcome: "not-done" }),
    );
    const { db, key } = connect(t, { urls });
    await assert.rejects(db.put(key, ""), { name: "DiskFullError", quota });
    await assert.rejects(db.lock(key), { name: "DiskFullError", quota });
  }
});

test("asks for the token and the headers of each call", async (t) => {
  const urls = await proxy(t, (each) => {
    each.refuse(400, `${each.request.headers.authorization} ${each.request.headers.traceparent}`);
  });
  const tokens = ["a", "b"];
  const token = async () => tokens.shift() ?? new Promise<string>(() => {});
  const { db, key } = connect(t, { urls, token, headers: () => ({ traceparent: "trace" }) });
  for (const expected of [/Bearer a trace/, /Bearer b trace/]) await assert.rejects(db.get(key), expected);
  await assert.rejects(db.get(key, { signal: AbortSignal.timeout(10) }), { name: "TimeoutError" });
  await assert.rejects(connect(t, { urls, token, timeoutMs: 100 }).db.put(key, ""), { name: "NotDoneError" });
});

test("follows the token file, and keeps the last token while that file is empty", async (t) => {
  const folder = mkdtempSync(`${tmpdir()}/trivet-`);
  t.after(() => rmSync(folder, { recursive: true }));
  let now = 0;
  t.mock.method(performance, "now", () => (now += 1_000));
  const tokenFile = `${folder}/token`;
  writeFileSync(tokenFile, "old\n");
  const urls = await proxy(t, (each) => each.refuse(400, `${each.request.headers.authorization}`));
  const { db, key } = connect(t, { urls, tokenFile });
  assert.throws(() => connect(t, { tokenFile, token: "" }), /not both/);
  await assert.rejects(db.get(key), /Bearer old/);
  for (const content of ["new\n", ""]) {
    writeFileSync(tokenFile, content);
    await assert.rejects(db.get(key), /Bearer new/);
  }
});

test("keeps the keys of a view during an outage", async (t) => {
  const refusals = new EventEmitter();
  const urls = await proxy(t, (exchange, count) => {
    if (count === 2) return exchange.refuse(403, "forbidden");
    if (count === 3) refusals.emit("over");
    exchange.forward();
  });
  const { db: writer, key } = connect(t);
  await writer.put(key, "old");
  const view = await connect(t, { urls }).db.view(key);
  await once(refusals, "over");
  assert.deepEqual([view.get(key)?.text(), view.error instanceof NotDoneError], ["old", true]);
  const changes = view.changes();
  for (const value of ["first", "second"]) {
    await writer.put(key, value);
    while (view.get(key)?.text() !== value) await changes.next();
  }
  assert.equal(view.error, undefined);
});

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

test("explains plain HTTP on an HTTPS port", async (t) => {
  const urls = await proxy(t, ({ response }) => response.writeHead(400).end("This port serves only HTTPS."));
  await assert.rejects(connect(t, { urls }).db.get("a"), /Use https:/);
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
  assert.equal((await db.batch().increment(key).execute()).sum(key), 1);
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
    const events = await db.watch(key, { existing: true, signal: abort.signal });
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

test("removes an owned key whose lease was over before it was confirmed", async (t) => {
  const methods: unknown[] = [];
  const now = performance.now.bind(performance);
  t.mock.method(performance, "now", () => now() + (methods.length > 0 ? 15_000 : 0));
  const urls = await proxy(t, ({ request, response }) => {
    methods.push(request.method);
    response.writeHead(201, { etag: '"1"', "trivet-fencing-number": 1 }).end();
  });
  const { db, key } = connect(t, { urls });
  const error = await db.putOwned(key, "").catch((error: unknown) => error);
  assert.ok(error instanceof NotDoneError);
  assert.equal(error.problem.type, "lease-expired");
  assert.deepEqual(methods, ["PUT", "DELETE"]);
});

/** Returns the option `onChange`, and a function that awaits its next report of this type. */
function reports() {
  const events = new EventEmitter();
  const onChange = (error?: TrivetError) => events.emit(error?.problem.type ?? "registered");
  return { onChange, next: (type: string) => once(events, type) };
}

test("registers again after another instance, and leaves its key alone", async (t) => {
  const { db, key } = connect(t);
  const { onChange, next } = reports();
  await using registration = await db.register(key, "me", { leaseMs: 2_000, onChange });
  await Promise.all([next("precondition-failed"), db.put(key, "rival")]);
  assert.match(String(registration.error), /Another instance/);
  assert.equal((await db.get(key))?.text(), "rival");
  await Promise.all([next("registered"), db.delete(key)]);
  assert.equal((await db.get(key))?.text(), "me");
});

test("registers with a write whose outcome was unknown, but fails at once without the permission", async (t) => {
  const { db, key } = connect(t, { urls: await proxy(t, loseThenRefuse) });
  const { onChange, next } = reports();
  const registration = await db.register(key, "me", { leaseMs: 3_600_000, onChange });
  assert.ok(registration.error instanceof OutcomeUnknownError);
  await next("registered");
  await registration.release();
  assert.equal(await db.get(key), undefined);
  const urls = await proxy(t, (exchange) => exchange.refuse(403, "key-not-allowed"));
  await assert.rejects(connect(t, { urls }).db.register(key, "me"), NotDoneError);
});

test("does not take a repeated answer for ownership", async (t) => {
  const { db: rival, key } = connect(t);
  const urls = await proxy(t, async (exchange, count) => {
    if (count === 2) await rival.put(key, "rival");
    loseThenRefuse(exchange, count);
  });
  const { onChange, next } = reports();
  await using _registration = await connect(t, { urls }).db.register(key, "me", { leaseMs: 3_600_000, onChange });
  await Promise.race([next("precondition-failed"), next("registered").then(() => assert.fail("A rival has the key."))]);
});

test("does not release a registration with an old ETag", async (t) => {
  const { db, key } = connect(t);
  const registration = await db.register(key, "me", { leaseMs: 3_600_000 });
  const now = performance.now.bind(performance);
  const later = t.mock.method(performance, "now", () => now() + 7_200_000);
  await registration.release();
  later.mock.restore();
  assert.ok(await db.get(key));
});

test("replaces its own registration if that has outlasted an outage", async (t) => {
  const urls = await proxy(t, (each) => (each.request.method === "POST" ? each.refuse(403, "down") : each.forward()));
  const { db, key } = connect(t, { urls });
  const { onChange, next } = reports();
  await using _registration = await db.register(key, "me", { leaseMs: 2_000, onChange });
  await Promise.all([next("registered"), connect(t).db.touch(key, 3_600_000)]);
});
