// A text above a bar that shows a share.

import { h } from "./dom.js";

/** The kind is "warn" or "error" for a share that needs attention. */
export function gauge(text, part, whole, kind = "") {
  return h("div", { class: `gauge ${kind}` }, text, h("progress", { value: part, max: whole || 1, "aria-hidden": "true" }));
}
