// Keeps a stream open only while the page is visible. A browser allows six connections per host across all tabs, and
// the probe clients keep writing as long as a stream is open.

import { tokenChanges } from "./session.js";

// Long enough to type a command elsewhere and come back.
const CLOSE_AFTER_HIDDEN_MILLIS = 15000;
const RECONNECT_MILLIS = 1000;

/** Opens a stream, and reopens it whenever it ends. `open` takes an abort signal and must not fail. */
export function whileVisible(open) {
  let abort = new AbortController();
  let stopped = false;
  let timer;

  function onVisibilityChange() {
    clearTimeout(timer);
    if (document.hidden) {
      timer = setTimeout(() => abort.abort(), CLOSE_AFTER_HIDDEN_MILLIS);
    }
  }

  async function run() {
    for (await untilVisible(); !stopped; await pause().then(untilVisible)) {
      abort = new AbortController();
      await open(abort.signal);
    }
  }

  // A node would end the stream when its old token expires.
  const onRenewal = () => abort.abort("renewal");

  tokenChanges.addEventListener("renew", onRenewal);
  document.addEventListener("visibilitychange", onVisibilityChange);
  run();
  return {
    reconnect: () => abort.abort(),
    stop() {
      stopped = true;
      tokenChanges.removeEventListener("renew", onRenewal);
      document.removeEventListener("visibilitychange", onVisibilityChange);
      clearTimeout(timer);
      abort.abort();
    },
  };
}

function pause() {
  return new Promise((resolve) => setTimeout(resolve, RECONNECT_MILLIS));
}

async function untilVisible() {
  while (document.hidden) {
    await new Promise((resolve) => document.addEventListener("visibilitychange", resolve, { once: true }));
  }
}
