// The Locks view: the locks under a prefix, with their holders and waiters.

import { json } from "./api.js";
import { h, setText, show } from "./dom.js";
import { formatTime } from "./format-time.js";
import { table } from "./status.js";

const MAX_LOCKS = 200;
const REFRESH_MILLIS = 1000;
const HEADINGS = ["Lock", "Holder", "Fencing number", "Lease ends", "Waiters"];

/** Reloads the list while the view is shown. */
export function locks(root, isShown) {
  const input = h("input", { type: "search", id: "lock-prefix", value: "locks/", autocomplete: "off", spellcheck: "false" });
  const list = h("div");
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

  async function load() {
    if (loading || document.hidden || !isShown()) {
      return;
    }
    loading = true;
    try {
      const page = await json(`/v1/locks?${new URLSearchParams({ prefix, limit: MAX_LOCKS })}`);
      table(list, HEADINGS, page.locks.flatMap(rows));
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
function rows({ name, holders, waiters }) {
  const cells = holders.map((holder) => [owner(holder), holder.fencing_number, formatTime(holder.expires_at)]);
  return (cells.length > 0 ? cells : [["nobody", "", ""]]).map((holder, index) =>
    [h("code", {}, name), ...holder, index > 0 ? "" : waiters.length === 0 ? "none" : `${waiters.length}, first ${owner(waiters[0])}`]);
}

function owner(lease) {
  return lease.owner || `lease ${lease.lease_id.slice(0, 8)}`;
}
