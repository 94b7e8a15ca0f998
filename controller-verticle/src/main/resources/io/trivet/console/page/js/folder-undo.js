// Returns a folder to an earlier moment, in one transaction. Every doubtful plan is left to "trivet undo".

import { json } from "./api.js";
import { count } from "./cluster.js";
import { command } from "./command.js";
import { askForText, confirmAction, openDialog } from "./confirm.js";
import { h } from "./dom.js";
import { formatTime } from "./format-time.js";
import { revert } from "./key-value.js";
import { toast } from "./toast.js";

// A page covers up to 1,000 keys, whether they have changed or not.
const MAX_PAGES = 20;
const TOO_LARGE = "this undo is too large";

export async function undoFolder(prefix) {
  const ago = await askForText(`Undo changes in ${prefix}`, "How far back? For example 10m or 2h.", "10m", "Show the plan");
  if (ago !== undefined) {
    await loadPlan(prefix, ago).then((plan) => apply(prefix, plan)).catch((failure) => toast(failure.message));
  }
}

/** Joins the pages of a plan, and sets the locks aside, because no undo changes them. */
async function loadPlan(prefix, ago) {
  const pages = [await json(`/v1/undo?${new URLSearchParams({ prefix, to: ago })}`)];
  const { to } = pages[0];
  while (pages.at(-1).next !== undefined && pages.length < MAX_PAGES) {
    pages.push(await json(`/v1/undo?${new URLSearchParams({ prefix, to, after: pages.at(-1).next })}`));
  }
  const steps = pages.flatMap((page) => page.steps);
  return {
    to,
    next: pages.at(-1).next,
    time_unclear: pages.some((page) => page.time_unclear),
    steps: steps.filter(({ reason }) => reason !== "lock"),
    locks: steps.filter(({ reason }) => reason === "lock"),
  };
}

async function apply(prefix, plan) {
  const steps = plan.steps.filter(({ action }) => action !== "none");
  const doubt = doubtAbout(plan, steps);
  const locks = plan.locks.map(({ key }) => ({ action: "skip the lock", key }));
  const list = h("ul", { class: "undo-plan" }, [...steps, ...locks].map(describe));
  if (doubt) {
    await adviseCommandLine(prefix, plan, doubt);
  } else if (steps.length === 0) {
    toast(`There is nothing to undo since that time.${locks.length > 0 ? " An undo never changes locks." : ""}`);
  } else if (await confirmAction("Undo", `all changes since ${formatTime(plan.to)}`, list)) {
    await revert(steps).then(
      () => toast(`The undo has changed ${count(steps.length, "key", "keys")}.`),
      (failure) => failure.status === 413 ? adviseCommandLine(prefix, plan, TOO_LARGE) : Promise.reject(failure));
  }
}

function adviseCommandLine(prefix, plan, reason) {
  return openDialog("Nothing was changed", [h("p", {}, `Check the plan on the command line, because ${reason}:`),
    command(`trivet undo --prefix '${prefix.replaceAll("'", "'\\''")}' --to ${plan.to} --dry-run`)]);
}

function doubtAbout(plan, steps) {
  const transactions = plan.steps.flatMap((step) => step.transactions);
  const isSplit = ({ id, writes }) => transactions.filter((other) => other.id === id).length < writes;
  return [
    plan.next !== undefined && TOO_LARGE,
    steps.some(({ action }) => action === "skip" || action === "unknown") && "some keys cannot be undone",
    [plan, ...plan.steps].some((part) => part.time_unclear) && "a clock was wrong",
    transactions.some(isSplit) && "the undo covers only a part of a transaction",
    steps.some((step) => step.loses_value) && "a present value is too large for the history",
    steps.some((step) => step.expires_at) && "a process may own a key that has an expiry",
  ].find(Boolean);
}

function describe({ action, key, user }) {
  return h("li", {}, `${action} `, h("code", {}, key), user !== undefined && h("span", { class: "soft small" }, ` last changed by ${user}`));
}
