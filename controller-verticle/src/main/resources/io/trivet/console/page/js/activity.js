// Polls the cluster's activity for the charts, the tables, the events and the headline.

import { send } from "./api.js";
import { setText } from "./dom.js";

const POLL_MILLIS = 5000;
const TIMEOUT_MILLIS = 10000;

export function activity(store, root, note, events) {
  let loading = false;

  /** Every node works for the answer, so the page asks only while it shows the result. */
  async function refresh() {
    if (loading || document.hidden || !(root.checkVisibility() || events.checkVisibility())) {
      return;
    }
    loading = true;
    const answer = await send("/v1/activity", { signal: AbortSignal.timeout(TIMEOUT_MILLIS) })
      .then((response) => (response.ok ? response.json() : undefined)).catch(() => undefined);
    loading = false;
    store.set("activity-outdated", !answer);
    root.classList.toggle("outdated", !answer);
    if (answer) {
      store.set("activity", answer);
    }
    setText(note, answer ? describeGaps(answer.missing) : "These figures could not be updated. The page tries again.");
  }

  setInterval(refresh, POLL_MILLIS);
  document.addEventListener("visibilitychange", refresh);
  store.on(["connection"], refresh);
  return { refresh };
}

function describeGaps(missing) {
  return missing.length === 0 ? "" : `These figures are incomplete, because ${missing.map(({ node, reason }) => `${node} ${reason}`).join(", and ")}.`;
}
