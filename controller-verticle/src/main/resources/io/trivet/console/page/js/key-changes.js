// Lists the changes of one key as they happen.

import { call } from "./api.js";
import { h, setText, show } from "./dom.js";
import { readEvents } from "./server-sent-events.js";
import { formatSize } from "./format-size.js";
import { formatTime } from "./format-time.js";
import { whileVisible } from "./while-visible.js";

const MAX_CHANGES = 12;
const LABELS = { put: "written", delete: "deleted", expire: "expired", reset: "changes may be missing here" };

/** Also calls `onChange` when a stream begins, because the key may have changed just before. */
export function watchKey(key, root, onChange) {
  const list = h("ol", { class: "changes" });
  const note = h("p", { class: "soft small", role: "status" });
  let lastEventId;
  show(root, list, note);

  function onEvent(event) {
    lastEventId = event.id ?? lastEventId;
    if (event.name === "ready") {
      setText(note, "Changes by any client appear here immediately.");
      onChange();
    } else if (event.name in LABELS) {
      add(event.name, JSON.parse(event.data));
    }
  }

  function add(name, data) {
    // The watch is by prefix, so it also reports longer keys.
    if (data.key !== undefined && data.key !== key) {
      return;
    }
    const description = name === "put" ? `version ${data.version}: ${formatSize(data.size)}` : LABELS[name];
    list.prepend(h("li", {}, h("time", { class: "soft" }, formatTime(data.modified_at ?? Date.now())), h("span", { class: "mono" }, description)));
    [...list.children].slice(MAX_CHANGES).forEach((old) => old.remove());
    onChange();
  }

  async function listen(signal) {
    const query = new URLSearchParams({ prefix: key });
    const headers = lastEventId === undefined ? {} : { "Last-Event-ID": lastEventId };
    const response = await call(`/v1/watch?${query}`, { headers, signal });
    if (!response.ok) {
      throw new Error((await response.json()).detail);
    }
    await readEvents(response, onEvent);
    throw new Error("The stream has ended.");
  }

  /** A stream ends when its node stops or the page reads too slowly. The next stream resumes at the last event id. */
  return whileVisible((signal) => listen(signal).catch((failure) => {
    if (!signal.aborted) {
      setText(note, `${failure.message} Trying again …`);
    }
  }));
}
