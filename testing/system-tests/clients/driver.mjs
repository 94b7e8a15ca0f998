// The driver of the TypeScript client; see conftest.py.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import https from "node:https";
import { createInterface } from "node:readline";
import { BatchError, NotDoneError, OutcomeUnknownError, Trivet } from "trivet-client";

const results = new Map();
const aborts = new Map();
const realNow = Date.now;
// Many programs do this, and it must not turn the numbers of an update into strings.
BigInt.prototype.toJSON = function () {
  return this.toString();
};

/** Returns the median times of the client's get, and of a bare request. */
async function measure(db, key) {
  const agent = new https.Agent({ keepAlive: true, ca: readFileSync(process.env.TRIVET_CACERT) });
  const headers = { authorization: `Bearer ${process.env.TRIVET_TOKEN}` };
  const bareGet = async () => {
    const [response] = await once(https.get(`${db.urls[0]}/v1/kv/${key}`, { agent, headers }), "response");
    await once(response.resume(), "end");
    assert.equal(response.statusCode, 200);
  };
  const times = [[], []];
  for (let round = 0; round < 700; round++) {
    for (const [index, call] of [() => db.get(key), bareGet].entries()) {
      const start = performance.now();
      await call();
      times[index].push((performance.now() - start) / 1000);
    }
  }
  return times.map((seconds) => seconds.slice(200).sort((a, b) => a - b)[250]);
}

/** A step of a batch or a transaction takes no signal. */
const optionsFor = (target, signal, id) => ({
  ...(target instanceof Trivet && { signal }),
  ...(id && { idempotencyKey: id }),
});

const verbsWith = (signal) => ({
  connect: (_, urls, timeout) => new Trivet({ urls, timeoutMs: timeout * 1000 }),
  has: (db, name) => name in db,
  url: (db) => db.urls[0],
  get: async (db, key) => (await db.get(key))?.value.toString("base64"),
  keys: (db, prefix) => Array.fromAsync(db.keys(prefix)),
  put: (db, key, value, id) => db.put(key, Buffer.from(value, "base64"), optionsFor(db, signal, id)),
  delete: (db, key, id) => db.delete(key, optionsFor(db, signal, id)),
  touch: (db, key, id) => db.touch(key, 3_600_000, optionsFor(db, signal, id)),
  increment: (target, key, id) => target.increment(key, 1, optionsFor(target, signal, id)),
  update: (db, key) => db.update(key, (old) => ({ ...old, visits: old.visits + 1 }), { signal }),
  delete_prefix: (db, prefix) => db.deletePrefix(prefix, { signal }),
  if_absent: (transaction, key) => transaction.ifAbsent(key),
  if_held: (transaction, lease) => transaction.ifHeld(results.get(lease)),
  commit: async (transaction, id) => (await transaction.commit({ signal, idempotencyKey: id ?? undefined })).replayed,
  execute: (batch) => batch.execute({ signal }),
  lock: (db, name, seconds, wait) => db.lock(name, { leaseMs: seconds * 1000, waitMs: wait * 1000 }),
  put_owned: (db, key, seconds) => db.putOwned(key, "me", { leaseMs: seconds * 1000, signal }),
  register: (db, key, seconds) => db.register(key, "me", { leaseMs: seconds * 1000, onChange() {} }),
  held: (lease) => lease.isHeld(),
  number: (lease) => lease.fencingNumber,
  await_loss: (lease) => lease.signal.aborted || once(lease.signal, "abort").then(() => true),
  problem: (registration) => registration.error?.message,
  copy: (view) => Object.fromEntries([...view.snapshot].map(([key, entry]) => [key, entry.text()])),
  watch: (db, prefix) => db.watch(prefix, { existing: true }),
  next: (watch) => watch.next().then(({ value }) => [value.type, value.key, value.entry?.text()]),
  suspend: (_, seconds) => void (Date.now = () => realNow() + seconds * 1000),
  measure,
});

function outcomeOf(error) {
  if (error instanceof NotDoneError) return "not-done";
  if (error instanceof OutcomeUnknownError) return "unknown";
  return error.name === "AbortError"
    ? "cancelled"
    : /cannot change|already|must/.test(error.message)
      ? "illegal"
      : "crashed";
}

async function serve({ id, on, verb, arguments: args }) {
  aborts.set(id, new AbortController());
  if (verb === "cancel") return { outcome: "done", value: aborts.get(on).abort() };
  const run = verbsWith(aborts.get(id).signal)[verb] ?? ((target, ...rest) => target[verb](...rest));
  try {
    const value = await run(results.get(on), ...args);
    results.set(id, value);
    return {
      outcome: "done",
      value: ["copy", "keys", "next", "measure"].includes(verb) || Object(value) !== value ? value : null,
    };
  } catch (failure) {
    const error = failure instanceof BatchError ? failure.cause : failure;
    return { outcome: outcomeOf(error), message: error.stack, type: error.problem?.type, key: error.idempotencyKey };
  }
}

for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line);
  serve(request).then((answer) => console.log(JSON.stringify({ id: request.id, ...answer })));
}
process.exit();
