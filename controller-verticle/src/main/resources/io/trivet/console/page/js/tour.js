// Runs the guided tour in a card that does not cover the other panels.

import { command } from "./command.js";
import { h, show } from "./dom.js";
import { isDemonstration } from "./fault-server.js";
import { isReady, steps } from "./tour-steps.js";

export function tour(store, data, faultServer, root, opener) {
  let allSteps = [];
  let current = 0;
  let checkElements = [];

  function open() {
    allSteps = steps(store, data);
    current = 0;
    root.hidden = false;
    opener.hidden = true;
    draw();
    root.querySelector("h2").focus();
  }

  function close() {
    root.hidden = true;
    opener.hidden = false;
    opener.focus();
  }

  function goTo(to) {
    current = to;
    draw();
    root.querySelector("h2").focus();
  }

  function draw() {
    const step = allSteps[current];
    checkElements = step.checks().map(([text]) => h("span", { class: "check" }, text));
    show(root,
      h("div", { class: "row" }, h("span", { class: "step" }, `Step ${current + 1} of ${allSteps.length}`),
        h("span", { class: "steps", "aria-hidden": "true" }, allSteps.map((_, i) => h("i", { class: i <= current ? "done" : "" }))),
        h("button", { type: "button", class: "quiet close", onclick: close }, "End the tour")),
      h("div", {}, h("h2", { tabindex: "-1" }, step.title), h("p", { class: "text" }, step.text)),
      h("div", { class: "row", "aria-live": "polite" }, checkElements),
      h("div", { class: "row" }, button(step),
        current > 0 && h("button", { type: "button", onclick: () => goTo(current - 1) }, "Back"),
        current < allSteps.length - 1
          ? h("button", { type: "button", "data-tour": "next", onclick: () => goTo(current + 1) }, "Next")
          : h("button", { type: "button", "data-tour": "next", onclick: close }, "Done")));
    refresh();
  }

  function button(step) {
    if (step.action === undefined) {
      return undefined;
    }
    const { action, name, text, label } = step.action;
    if (store.get("about")?.fault_server === undefined) {
      return command(`${store.get("about").command} ${action} ${name}`);
    }
    return h("button", { type: "button", class: "primary", "data-tour": "act", onclick: () => faultServer.act(action, name, label) }, text);
  }

  function refresh() {
    if (!root.hidden && allSteps.length > 0) {
      const checks = allSteps[current].checks();
      checks.forEach(([, passed], i) => checkElements[i].classList.toggle("passed", passed));
      const complete = checks.every(([, passed]) => passed);
      root.querySelector("[data-tour=next]").classList.toggle("primary", complete);
      root.querySelector("[data-tour=act]")?.toggleAttribute("disabled", checks[0][1]);
    }
  }

  opener.addEventListener("click", open);
  // The nodes and the console's settings arrive shortly after the page loads.
  store.on(["nodes", "about"], () => {
    opener.hidden = !isDemonstration(store) || !root.hidden;
    opener.disabled = !isReady(store);
  });
  store.on(["partitions", "nodes", "processes", "second"], refresh);
}
