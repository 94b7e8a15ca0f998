// Lists the latest cluster events, newest first.

import { h, show } from "./dom.js";
import { formatTime } from "./format-time.js";

export function timeline(store, root, maxEvents) {
  store.on(["timeline"], () => {
    const events = store.get("timeline").slice(-maxEvents).reverse();
    show(root, events.length === 0
      ? h("p", { class: "soft" }, "No events yet. Pause a worker to see how the cluster reacts.")
      : h("ol", { class: "timeline" }, events.map((event) => h("li", { class: event.kind },
        h("time", {}, formatTime(event.at)),
        h("i", { class: "sign", "aria-hidden": "true" }),
        h("span", {}, event.text)))));
  });
}
