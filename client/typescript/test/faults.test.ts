import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import http from "node:http";
import { tmpdir } from "node:os";
import { test } from "node:test";
import { type Lease, LockLostError, NotDoneError } from "../src/index.js";
import { connect, listen, realSetInterval, scripted } from "./fixtures.js";

test("corrects a wrong clock", async (t) => {
  const { db, key } = connect(t);
  const { now } = Date;
  let errorMs = 0;
  t.mock.method(Date, "now", () => now() + errorMs);
  const writes = [
    () => db.increment(key),
    () => db.transaction().increment(key).commit(),
    () => db.batch().increment(key).execute(),
  ];
  for (const write of writes) for (errorMs of [-3_600_000, 3_600_000]) await write();
  assert.equal((await db.get(key))?.text(), "6");
});

test("names the full quota, and does not retry", async (t) => {
  for (const quota of ["shop/", undefined]) {
    const urls = await scripted(t, (each, count) =>
      each.refuse(507, count <= 2 ? "disk-full" : "retried", { quota, outcome: "not-done" }),
    );
    const { db, key } = connect(t, { urls });
    await assert.rejects(db.put(key, ""), { name: "DiskFullError", quota });
    await assert.rejects(db.lock(key), { name: "DiskFullError", quota });
  }
});

test("asks for the token and the headers of each call", async (t) => {
  const urls = await scripted(t, (each) => {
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
  const urls = await scripted(t, (each) => each.refuse(400, `${each.request.headers.authorization}`));
  const { db, key } = connect(t, { urls, tokenFile });
  assert.throws(() => connect(t, { tokenFile, token: "" }), /not both/);
  await assert.rejects(db.get(key), /Bearer old/);
  for (const content of ["new\n", ""]) {
    writeFileSync(tokenFile, content);
    await assert.rejects(db.get(key), /Bearer new/);
  }
});

test("tells of an outage in a view", async (t) => {
  const calls = new EventEmitter();
  let count = 0;
  const token = () => {
    calls.emit(`call ${++count}`);
    assert.notEqual(count, 2, "This stands for an outage.");
    return process.env.TRIVET_TOKEN ?? "";
  };
  const { db: writer, key } = connect(t);
  const [view] = await Promise.all([connect(t, { token }).db.view(key), once(calls, "call 3")]);
  assert.ok(view.error instanceof NotDoneError);
  const changes = view.changes();
  await writer.put(key, "new");
  while (!view.get(key)) await changes.next();
  assert.equal(view.error, undefined);
});

test("leaves a silent node, and avoids it afterwards", async (t) => {
  t.mock.method(globalThis, "setInterval", realSetInterval);
  const urls = [await listen(t, http.createServer()), await scripted(t, (each) => each.refuse(404, "no-such-key"))];
  const { db, key } = connect(t, { urls });
  assert.equal(await db.get(key), undefined);
  assert.deepEqual(db.urls, urls.toReversed());
});

test("explains plain HTTP on an HTTPS port", async (t) => {
  const urls = await scripted(t, ({ response }) => response.writeHead(400).end("This port serves only HTTPS."));
  await assert.rejects(connect(t, { urls }).db.get("a"), /Use https:/);
});

test("does not take the lost get of a replay for an absent key", async (t) => {
  const replay = JSON.stringify({ replayed: true, results: [{ key: "a" }, { key: "a" }] });
  const { db } = connect(t, { urls: await scripted(t, ({ response }) => response.end(replay)) });
  const results = await db.transaction().get("a").delete("a").commit();
  assert.throws(() => results.get("a"), /was committed/);
});

test("gives only a large transaction more time at its first node", async (t) => {
  const urls = await scripted(t, (exchange) => exchange.refuse(400, exchange.timeoutMs > 1_200 ? "slow" : "quick"));
  const { db, key } = connect(t, { urls });
  await assert.rejects(db.transaction().put(key, "").commit(), /quick/);
  await assert.rejects(db.transaction().put(key, Buffer.alloc(100_000)).commit(), /slow/);
});

test("retries the failed operations of a batch at another node", async (t) => {
  const cutOff = await scripted(t, ({ response }) => response.end('{"results":[{"status":503}]}'));
  const healthy = await scripted(t, ({ response }) => response.end('{"results":[{"status":200,"counter":1}]}'));
  const { db, key } = connect(t, { urls: [cutOff, healthy] });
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

test("loses a lock if its renewal is refused", async (t) => {
  const urls = await scripted(t, (each) =>
    each.request.method === "PUT" ? each.refuse(404, "no-such-lease") : each.response.end('{"fencing_number":1}'),
  );
  const { db, key } = connect(t, { urls });
  const work = (lease: Lease) => once(lease.signal, "abort");
  await assert.rejects(db.withLock(key, work, { leaseMs: 1_000 }), LockLostError);
});

test("counts a lease from its last renewal, and notices its end without a timer", async (t) => {
  let now = 0;
  t.mock.method(performance, "now", () => now);
  t.mock.method(Date, "now", () => now);
  const requests = new EventEmitter();
  const urls = await scripted(t, ({ response }, count) => {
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

test("does not release a registration with an old ETag", async (t) => {
  const { db, key } = connect(t);
  const registration = await db.register(key, "me", { leaseMs: 3_600_000 });
  const now = performance.now.bind(performance);
  const later = t.mock.method(performance, "now", () => now() + 7_200_000);
  await registration.release();
  later.mock.restore();
  assert.ok(await db.get(key));
});
