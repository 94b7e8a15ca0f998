// Shows the results of "trivet doctor" in the Status view, and their sum in the Cluster view.

import { send } from "./api.js";
import { count } from "./cluster.js";
import { h, patch, setText } from "./dom.js";
import { isDemonstration } from "./fault-server.js";

const POLL_MILLIS = 15000;
const TIMEOUT_MILLIS = 10000;
const KINDS = { ok: "ok", warning: "warn", problem: "error", skipped: "" };

export function doctor(store, root, findingRoot, link) {
  let loading = false;

  /** Every node works for a diagnosis, so the page asks only while it shows the result. */
  async function refresh() {
    link.hidden = store.get("about") === undefined || isDemonstration(store);
    if (loading || document.hidden || !(root.checkVisibility() || link.checkVisibility())) {
      return;
    }
    loading = true;
    const diagnosis = await send("/v1/diagnosis", { signal: AbortSignal.timeout(TIMEOUT_MILLIS) })
      .then((response) => (response.ok ? response.json() : undefined)).catch(() => undefined);
    loading = false;
    store.set("diagnosis", diagnosis);
    draw(diagnosis);
  }

  function draw(diagnosis) {
    const checks = diagnosis?.checks ?? [];
    const [problems, warnings] = ["problem", "warning"].map((status) => checks.flatMap(({ name, findings }) => findings
      .filter((finding) => finding.status === status)
      .map(({ what, why, fix }) => result(status, name, what, h("p", { class: "soft" }, `Why: ${why}`), h("p", { class: "soft" }, `Fix: ${fix}`)))));
    findingRoot.hidden = problems.length + warnings.length === 0;
    patch(findingRoot, h("h2", {}, "Problems and warnings"), problems, warnings);
    patch(root, diagnosis ? checks.map(({ status, name, summary }) => result(status, name, summary)) : "The checks have no result. The page tries again.");
    link.className = `pill ${KINDS[diagnosis?.status ?? "skipped"]}`;
    setText(link, diagnosis ? `Checks: ${count(problems.length, "problem", "problems")}, ${count(warnings.length, "warning", "warnings")}` : "Checks: no result");
  }

  setText(root, "Checking …");
  setInterval(refresh, POLL_MILLIS);
  store.on(["about", "connection"], refresh);
  return { refresh };
}

function result(status, name, ...text) {
  return h("div", { class: "result", "data-check": name }, h("span", { class: `pill ${KINDS[status]}` }, status), h("code", {}, name), h("div", {}, text));
}
