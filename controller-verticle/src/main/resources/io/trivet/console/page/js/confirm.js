// Asks the user before an action that is hard to undo.

import { h } from "./dom.js";

/** Resolves to whether the user agrees. Cancel has the focus, so that a second Enter changes nothing. */
export function confirmAction(action, target, consequence) {
  const dialog = h("dialog", { id: "confirm", "aria-labelledby": "confirm-title" }, h("form", { method: "dialog" },
    h("h2", { id: "confirm-title" }, `${action} ${target}?`),
    h("p", {}, consequence),
    h("div", { class: "answers" }, h("button", { value: "no", autofocus: true }, "Cancel"), h("button", { value: "yes", class: "danger" }, action))));
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => dialog.addEventListener("close", () => {
    dialog.remove();
    resolve(dialog.returnValue === "yes");
  }));
}
