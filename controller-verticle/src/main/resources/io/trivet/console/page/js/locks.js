// The Locks view: the locks under a prefix, with their holders and waiters.

import { json } from "./api.js";
import { confirmAction } from "./confirm.js";
import { h, setText, show } from "./dom.js";
import { formatTime } from "./format-time.js";
import { table } from "./status.js";
import { toast } from "./toast.js";
import { may } from "./user.js";

const MAX_LOCKS = 200;
const REFRESH_MILLIS = 1000;
const HEADINGS = ["Lock", "Holder", "Fencing number", "Lease ends", "Waiters", "Action"];

/** Reloads the list while the view is shown. */
export function locks(store, root, isShown) {
  const input = h("input", { type: "search", id: "lock-prefix", value: "locks/", autocomplete: "off", spellcheck: "false" });
  const list = h("div", { onclick: ({ target }) => target.matches("button") && release(target.dataset) });
  const note = h("p", { class: "soft small", role: "status" });
  let prefix = input.value;
  let loading = false;

  show(root,
    h("form", { class: "line", onsubmit: choosePrefix }, h("label", { for: "lock-prefix" }, "Prefix"), input, h("button", {}, "Show")),
    list, note);
  setInterval(load, REFRESH_MILLIS);

  function choosePrefix(event) {
    event.preventDefault();
    prefix = input.value;
    load();
  }

  /** Names the lease, so that a later holder keeps the lock. */
  async function release({ name, holder, query }) {
    if (await confirmAction("Release", `the lock ${name}`,
      `The holder, ${holder}, notices this only at its next renewal. Until then, two processes may act as holders.`)) {
      await json(`/v1/locks/${encodeURIComponent(name)}?${query}`, { method: "DELETE" }).catch((failure) => toast(failure.message));
      load();
    }
  }

  async function load() {
    if (loading || document.hidden || !isShown()) {
      return;
    }
    loading = true;
    try {
      const listed = prefix;
      const page = await json(`/v1/locks?${new URLSearchParams({ prefix, limit: MAX_LOCKS })}`);
      table(list, HEADINGS, page.locks.flatMap((lock) => rows(lock, listed, may(store, "write", listed + lock.name))));
      setText(note, page.next !== undefined ? 'There are more locks. "trivet locks" lists all.'
        : page.locks.length === 0 ? "Nobody holds a lock. Try: trivet lock nightly -- sleep 30" : "");
    } catch (failure) {
      show(list);
      setText(note, failure.message);
    } finally {
      loading = false;
    }
  }

  return { refresh: load };
}

/** A semaphore has one row for each holder. */
function rows({ name, holders, waiters }, prefix, mayRelease) {
  const cells = holders.map((holder) => [owner(holder), holder.fencing_number, formatTime(holder.expires_at)]);
  return (cells.length > 0 ? cells : [["nobody", "", ""]]).map((holder, index) =>
    [h("code", {}, name), ...holder, index > 0 ? "" : waiters.length === 0 ? "none" : `${waiters.length}, first ${owner(waiters[0])}`,
      mayRelease && index < holders.length ? releaseButton(prefix, name, holders[index]) : ""]);
}

function releaseButton(prefix, name, holder) {
  const query = new URLSearchParams({ prefix, lease_id: holder.lease_id });
  return h("button", { type: "button", "aria-label": `Release ${name}`, "data-name": name, "data-holder": owner(holder), "data-query": query }, "Release");
}

function owner(lease) {
  return lease.owner || `lease ${lease.lease_id.slice(0, 8)}`;
}
