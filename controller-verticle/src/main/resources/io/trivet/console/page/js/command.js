// Shows a shell command with a Copy button.

import { h } from "./dom.js";

export function command(text) {
  const code = h("code", {}, text);
  const button = h("button", { type: "button", onclick: copy }, "Copy");
  async function copy() {
    try {
      await navigator.clipboard.writeText(text);
      button.textContent = "Copied";
    } catch {
      // The clipboard is available only over HTTPS or on localhost. Select the text so that the user can copy it.
      getSelection().selectAllChildren(code);
      button.textContent = "Selected";
    }
    setTimeout(() => { button.textContent = "Copy"; }, 1500);
  }
  return h("div", { class: "command" }, code, button);
}
