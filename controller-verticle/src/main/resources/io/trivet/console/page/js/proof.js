// Shows the test results that deploy/proof recorded for this build.

import { command } from "./command.js";
import { h, show } from "./dom.js";

export async function proof(root) {
  const response = await fetch("/console/proof.json");
  if (!response.ok) {
    show(root, h("p", { class: "card soft" }, "This build has no recorded test results. ", h("code", {}, "deploy/proof"), " records them."));
    return;
  }
  const { made_at: at, commit, verdicts } = await response.json();
  show(root,
    h("p", { class: "soft" }, `Recorded on ${new Date(at).toLocaleDateString([], { dateStyle: "long" })}, from commit `, h("code", {}, commit), "."),
    h("div", { class: "test-results" }, verdicts.map(({ title, passed, output, command: commandLine }) => h("section", { class: "card" },
      h("h2", {}, title, " ", h("span", { class: `pill ${passed ? "ok" : "error"}` }, passed ? "passed" : "failed")),
      h("pre", { tabindex: "0" }, output),
      command(commandLine)))));
}
