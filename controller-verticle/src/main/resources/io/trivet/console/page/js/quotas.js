// Polls and shows the quotas. The controller returns only those that overlap the user's prefixes.

import { json } from "./api.js";
import { h } from "./dom.js";
import { formatBytes, formatNumber } from "./format-number.js";
import { gauge } from "./gauge.js";
import { table } from "./status.js";

const POLL_MILLIS = 5000;
const TIMEOUT_MILLIS = 10000;
const KINDS = { ok: "ok", "nearly-full": "warn", full: "error", counting: "" };

/** The fullest quota comes first. After a failure, the last figures stay. */
export async function pollQuotas(store) {
  if (!document.hidden) {
    await json("/v1/quotas", { signal: AbortSignal.timeout(TIMEOUT_MILLIS) })
      .then(({ quotas }) => store.set("quotas", quotas.sort((a, b) => (b.used_percent ?? 0) - (a.used_percent ?? 0))))
      .catch(() => {});
  }
  setTimeout(pollQuotas, POLL_MILLIS, store);
}

export function drawQuotas(card, quotas) {
  card.hidden = quotas.length === 0;
  table(card, ["Quota", "State", "Size", "Keys"], quotas.map((quota) => [
    h("code", {}, quota.prefix),
    h("span", { class: `pill ${KINDS[quota.state]}` }, quota.state.replace("-", " ")),
    use(quota.bytes, quota.max_bytes, formatBytes),
    use(quota.keys, quota.max_keys, formatNumber)]));
}

function use(used, limit, format) {
  const amount = used === undefined ? "…" : format(used);
  return limit === undefined ? h("span", {}, amount, h("span", { class: "soft" }, " (no limit)"))
    : gauge([amount, h("span", { class: "soft" }, ` of ${format(limit)}`)], used ?? 0, limit, used >= limit ? "error" : used >= 0.8 * limit ? "warn" : "");
}
