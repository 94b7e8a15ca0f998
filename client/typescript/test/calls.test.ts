import assert from "node:assert/strict";
import { test } from "node:test";
import { inspect } from "node:util";
import { BatchError, ConditionFailedError, LimitExceededError, LockTimeoutError, Trivet } from "../src/index.js";
import { connect, proxy } from "./fixtures.js";

test("stores text, bytes and JSON", async (t) => {
  const { db, key } = connect(t);
  assert.equal(await db.get(key), undefined);
  assert.equal((await db.put(key, "\uFEFFgrün", { ttlMs: 600_000 })).created, true);
  const entry = await db.get(key);
  assert.equal(entry?.text(), "\uFEFFgrün");
  assert.ok(Number(entry.expiresAt) > 0);
  assert.ok(entry.modifiedAt && entry.fencingNumber);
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

test("accepts any legal key", async (t) => {
  const { db, key: prefix } = connect(t);
  const names = ["user#42", "a b+c", "a/../b", "?%2F&", "😀", "/increment", '"by":"1"'];
  for (const key of ["..", ...names.map((name) => prefix + name)]) {
    await db.put(key, "1");
    assert.equal(await db.increment(key), 2);
    assert.equal((await db.snapshot(key)).get(key)?.text(), "2");
    assert.equal((await db.batch().delete(key).execute()).deleted(key), true);
  }
});

test("sends nothing after a bad argument or an abort", async (t) => {
  const { db, key } = connect(t, { urls: await proxy(t, () => assert.fail("A request was sent.")) });
  for (const bad of ["", "ü".repeat(513), "\uD800"]) await assert.rejects(db.get(bad), TypeError);
  for (const bad of [
    { ttl: 60 },
    { ttlMs: NaN },
    { ifMatch: undefined },
    { ifMatch: "abc" },
    { contentType: "a\nb" },
  ]) {
    await assert.rejects(db.put(key, "", bad as object), TypeError);
  }
  await assert.rejects(db.putJson(key, undefined), TypeError);
  await assert.rejects(db.increment(key, 0.5), TypeError);
  await assert.rejects(db.increment(key, 1, { min: 2, max: 1n }), TypeError);
  await assert.rejects(db.lock(key, { leaseMs: 15 }), TypeError);
  await assert.rejects(db.batch().get(key).delete(key).execute(), TypeError);
  await assert.rejects(db.put(key, "", { signal: AbortSignal.abort() }), { name: "AbortError" });
  assert.throws(() => db.transaction().delete(key, { ifMatch: "*" }), TypeError);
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
  assert.equal((await db.transaction().ifVersion(key, 2).get(key).commit()).get(key)?.text(), "2");
});

test("never repeats a secret in an error", () => {
  const secret = "-----BEGIN\ns3cret";
  const mistakes = [
    { token: secret },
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

test("keeps all 64 bits of a counter", async (t) => {
  const { db, key } = connect(t);
  const large = 2n ** 60n + 1n;
  assert.equal(await db.increment(key, large), large);
  assert.equal((await db.batch().increment(key, large).execute()).sum(key), 2n * large);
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
});

test("gives a lock to one holder, who releases it even after a failure or a close", async (t) => {
  const { db, key } = connect(t);
  const other = connect(t).db;
  const first = await other.lock(key, { leaseMs: 600_000, owner: "a b" });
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
  await using last = await db.lock(key);
  assert.ok(last.fencingNumber > first.fencingNumber);
});
