import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { hostname, tmpdir } from "node:os";
import { test } from "node:test";
import { inspect } from "node:util";
import { BatchError, ConditionFailedError, LimitExceededError, LockTimeoutError, Trivet } from "../src/index.js";
import { collect, connect, request, scripted } from "./fixtures.js";

test("stores text, bytes and JSON", async (t) => {
  const { db, key } = connect(t);
  assert.equal(await db.get(key), undefined);
  assert.equal((await db.put(key, "\uFEFFgrün", { ttlMs: 600_000 })).created, true);
  const entry = await db.get(key);
  assert.equal(entry?.text(), "\uFEFFgrün");
  assert.ok(Number(entry.expiresAt) > 0);
  assert.ok(entry.modifiedAt && JSON.parse(JSON.stringify(entry)).fencingNumber > 0);
  assert.equal(entry.value.buffer.byteLength, entry.value.length);
  const listed = (await db.snapshot(key)).get(key);
  assert.deepEqual([listed?.modifiedAt, listed?.fencingNumber], [entry.modifiedAt, entry.fencingNumber]);
  await db.put(key, Uint8Array.of(0, 255), { contentType: "text/event-stream" });
  assert.deepEqual((await db.get(key))?.value, Buffer.of(0, 255));
  assert.deepEqual((await db.snapshot(key)).get(key)?.value, Buffer.of(0, 255));
  await db.putJson(key, { counter: 1 });
  assert.deepEqual((await db.snapshot(key)).get(key)?.json(), { counter: 1 });
  await db.put(key, "");
  assert.equal((await db.snapshot(key)).get(key)?.text(), "");
  assert.deepEqual([await db.delete(key), await db.delete(key)], [true, false]);
});

test("waits until a snapshot changes", async (t) => {
  const { db, key } = connect(t);
  const known = await db.snapshot(key);
  assert.equal(await db.waitForChange(known, { waitMs: 100 }), known);
  const [changed] = await Promise.all([db.waitForChange(known), db.put(key, "1")]);
  assert.equal(changed.get(key)?.text(), "1");
  assert.notEqual(changed.etag, known.etag);
  assert.equal(changed.etag, (await db.snapshot(key)).etag);
});

test("sends nothing after a bad argument or an abort", async (t) => {
  const { db, key } = connect(t, { urls: await scripted(t, () => assert.fail("A request was sent.")) });
  for (const bad of ["", "ü".repeat(513), "\uD800"]) await assert.rejects(db.get(bad), TypeError);
  for (const bad of [
    { ttl: 60 },
    { ttlMs: NaN },
    { ifMatch: undefined },
    { ifMatch: "abc" },
    { idempotencyKey: "mine" },
    { contentType: "a\nb" },
  ]) {
    await assert.rejects(db.put(key, "", bad as object), TypeError);
  }
  await assert.rejects(db.putJson(key, undefined), TypeError);
  await assert.rejects(db.increment(key, 0.5), TypeError);
  await assert.rejects(db.increment(key, 1, { min: 2, max: 1n }), TypeError);
  await assert.rejects(db.lock(key, { leaseMs: 15 }), TypeError);
  await assert.rejects(db.putOwned(key, "", { ttlMs: 60_000 } as object), TypeError);
  await assert.rejects(db.deletePrefix(""), TypeError);
  await assert.rejects(db.put(key, "", { signal: AbortSignal.abort() }), { name: "AbortError" });
  for (const urls of [[], "localhost:8000", "https://a,http://b"]) assert.throws(() => new Trivet({ urls }), TypeError);
});

test("checks conditions and limits", async (t) => {
  const { db, key } = connect(t);
  const { etag } = await db.put(key, "1", { ifAbsent: true });
  await assert.rejects(db.put(key, "2", { ifAbsent: true }), ConditionFailedError);
  await db.put(key, "2", { ifMatch: etag });
  await assert.rejects(db.delete(key, { ifMatch: etag }), ConditionFailedError);
  await assert.rejects(db.increment(key, -3, { min: 0 }), LimitExceededError);
  await assert.rejects(db.transaction().increment(key, 1, { max: 2 }).commit(), LimitExceededError);
  await assert.rejects(db.transaction().put(key, "3", { ifMatch: etag }).commit(), ConditionFailedError);
  assert.equal((await db.transaction().ifVersion(key, 2).get(key).commit()).get(key)?.text(), "2");
});

test("never repeats a secret in an error", () => {
  const secret = "-----BEGIN\ns3cret";
  const mistakes = [
    { token: secret },
    { tokenFile: secret },
    { cacert: secret },
    { cert: secret, key: "a" },
    { cert: "/dev/null", key: secret },
  ];
  for (const options of mistakes) {
    assert.throws(
      () => new Trivet(options),
      (error) => error instanceof TypeError && !inspect(error).includes("s3cret"),
    );
  }
});

test("uses the client file only for its own cluster", async (t) => {
  const { env } = process;
  const { urls } = connect(t).db;
  const folder = mkdtempSync(`${tmpdir()}/trivet-`);
  t.after(() => rmSync(folder, { recursive: true }));
  t.after(() => (process.env = env));
  mkdirSync(`${folder}/trivet`);
  symlinkSync(`${folder}/real.json`, `${folder}/trivet/client.json`);
  writeFileSync(`${folder}/ann.token`, `${env.TRIVET_TOKEN}\n`);
  writeFileSync(`${folder}/real.json`, JSON.stringify({ urls, cacert: env.TRIVET_CACERT, token_file: "ann.token" }));
  const elsewhere = await scripted(t, (each) => each.refuse(400, each.request.headers.authorization ?? "anonymous"));
  process.env = { XDG_CONFIG_HOME: folder };
  const { db, key } = connect(t);
  assert.deepEqual([db.urls, await db.get(key)], [urls, undefined]);
  await assert.rejects(connect(t, { urls: elsewhere }).db.get(key), /anonymous/);
  const cacert = env.TRIVET_CACERT && readFileSync(env.TRIVET_CACERT, "utf8");
  assert.equal(await connect(t, { cacert }).db.get(key), undefined);
});

test("keeps all 64 bits of a counter", async (t) => {
  const { db, key } = connect(t);
  const large = 2n ** 60n + 1n;
  assert.equal(await db.increment(key, large), large);
  assert.equal((await db.batch().increment(key, large).execute()).bigSum(key), 2n * large);
});

test("repeats an update after a conflict, and never drops an expiry", async (t) => {
  const { db, key } = connect(t);
  const addOne = async (old = 0) => {
    if (old < 20) await db.increment(key, 10);
    return old + 1;
  };
  assert.equal(await db.update(key, addOne, { ttlMs: 600_000 }), 21);
  await assert.rejects(db.update(key, addOne), /needs 'ttlMs'/);
});

test("splits a large batch, reports each failure, and lists in pages", async (t) => {
  const { db, key } = connect(t);
  const keys = Array.from({ length: 1001 }, (_, index) => key + (1000 + index));
  const batch = db.batch().put(key, "", { ifMatch: "*" });
  keys.forEach((each) => batch.put(each, ""));
  const error = await batch.execute().catch((error: unknown) => error);
  assert.ok(error instanceof BatchError && error.errors.get(key) instanceof ConditionFailedError);
  assert.equal(error.errors.size, 1);
  assert.equal(error.results.written(keys[1000]!).version, 1);
  const listed = [];
  for await (const entry of db.list(key, { start: keys[1], reverse: true })) listed.push(entry.key);
  assert.deepEqual(listed, keys.slice(1).reverse());
  assert.deepEqual(await collect(db.keys(key, { limit: 501 })), keys.slice(0, 501));
  assert.deepEqual([await db.deletePrefix(key, { start: keys[991] }), await db.count(key)], [10, 991]);
});

test("runs the operations of a batch on one key in order", async (t) => {
  const { db, key } = connect(t);
  const batch = db.batch().get(key).increment(key).put(key, "x", { ifAbsent: true }).touch(key, 600_000).get(key);
  const error = await batch.execute().catch((error: unknown) => error);
  assert.ok(error instanceof BatchError);
  const { results } = error;
  assert.deepEqual([results.at(0), results.sum(key), results.touched(key)], [undefined, 1, true]);
  assert.ok(results.at(2) instanceof ConditionFailedError && results.get(key)?.expiresAt);
  assert.throws(() => results.written(key), ConditionFailedError);
});

test("lists one folder, and touches only existing keys", async (t) => {
  const { db, key } = connect(t);
  await db.batch().put(`${key}a`, "").put(`${key}b/1`, "").put(`${key}b/2`, "").put(`${key}c`, "").execute();
  assert.deepEqual(await collect(db.keys(key, { delimiter: "/" })), [`${key}a`, `${key}b/`, `${key}c`]);
  assert.deepEqual(await collect(db.keys(key, { delimiter: "/", reverse: true, limit: 2 })), [`${key}c`, `${key}b/`]);
  assert.deepEqual([await db.touch(`${key}a`, 600_000), await db.touch(key, 600_000)], [true, false]);
  const [a, c] = await collect(db.list(key, { delimiter: "/" }));
  assert.ok(a?.expiresAt && c?.key === `${key}c`);
});

test("reads a history", async (t) => {
  const { db } = connect(t);
  const key = "typescript-history/a";
  await request("PUT", "/v1/history-rules?prefix=typescript-history/");
  await db.batch().put(key, "old").delete(key).execute();
  const [deletion, put] = (await db.history(key)).versions;
  assert.deepEqual([deletion?.change, deletion?.entry, put?.entry?.text()], ["delete", undefined, "old"]);
});

test("shows only whole transactions in a view", async (t) => {
  const { db, key } = connect(t);
  const [a, b] = [`${key}a`, `${key}b`];
  await db.put(a, "0");
  const view = await db.view(key);
  const [first, changes, before] = [view.snapshot, view.changes(), new Date()];
  assert.deepEqual((await changes.next()).value?.keys, new Set([a]));
  for (let round = 0; round < 5; round++) {
    await db.transaction().increment(a, -1).increment(b).commit();
    const { keys, snapshot } = (await changes.next()).value!;
    assert.deepEqual([keys.size, snapshot.get(a)!.json<number>() + snapshot.get(b)!.json<number>()], [2, 0]);
  }
  await db.batch().touch(b, 600_000).delete(a).execute();
  assert.deepEqual((await changes.next()).value?.keys, new Set([a]));
  assert.deepEqual([view.get(a), first.get(a)?.text(), view.currentAt > before], [undefined, "0", true]);
  assert.deepEqual(await Promise.all([collect(changes), db.close()]), [[], undefined]);
});

test("starts a watch at once, ends it while it waits, and resumes it later", async (t) => {
  const { db, key } = connect(t);
  const first = await db.watch(key);
  await db.put(key, "1");
  const { position } = (await first.next()).value!;
  assert.equal((await first.next()).value?.type, "put");
  await Promise.all([collect(first), first.return()]);
  const resumed = await db.watch(key, { since: position });
  const types = [(await resumed.next()).value?.type, (await resumed.next()).value?.type];
  assert.deepEqual(types.sort(), ["put", "ready"]);
  assert.equal((await (await db.watch(key, { since: "malformed" })).next()).value?.type, "reset");
  await Promise.all([collect(resumed), db.close()]);
});

test("renews an owned key, deletes it in the end, and leaves another writer's value alone", async (t) => {
  const { db, key } = connect(t);
  const [kept, taken] = await Promise.all(["a", "b"].map((name) => db.putOwned(key + name, "me", { leaseMs: 8_000 })));
  await assert.rejects(db.putOwned(kept!.key, "rival"), ConditionFailedError);
  await Promise.all([once(taken!.signal, "abort"), db.put(taken!.key, "rival")]);
  while ((await db.get(kept!.key))!.version === 1) assert.ok(kept!.isHeld());
  await db.transaction().ifHeld(kept!).commit();
  await Promise.all([kept!.release(), taken!.release()]);
  assert.deepEqual(await collect(db.keys(key)), [taken!.key]);
});

test("gives a lock to one holder, who releases it even after a failure or a close", async (t) => {
  const { db, key } = connect(t);
  const other = connect(t).db;
  const first = await other.lock(key, { leaseMs: 600_000 });
  const { holders } = await request("GET", `/v1/locks/${encodeURIComponent(key)}`);
  assert.equal(holders[0].owner, `${process.pid}@${hostname()}`);
  await db.transaction().ifHeld(first).put(key, "").commit();
  for (const waitMs of [0, 100]) await assert.rejects(db.lock(key, { waitMs }), LockTimeoutError);
  await assert.rejects(db.lock(key, { signal: AbortSignal.timeout(50) }), { name: "TimeoutError" });
  const waiter = assert.rejects(other.lock(key), { name: "NotDoneError", message: /closed/ });
  await Promise.all([other.close(), waiter]);
  assert.equal(first.isHeld(), false);
  await assert.rejects(other.get(key), /closed/);
  await db.transaction().ifHeld(first).put(key, "still locked").commit();
  await first.release();
  await assert.rejects(db.transaction().ifHeld(first).delete(key).commit(), ConditionFailedError);
  const work = () => Promise.reject(new RangeError());
  await assert.rejects(db.withLock(key, work, { leaseMs: 600_000 }), RangeError);
  await using last = await db.lock(key, { owner: "a b" });
  assert.ok(last.fencingNumber > first.fencingNumber);
});
