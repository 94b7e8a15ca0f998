// Lists keys and folders by prefix. Hides the keys of the console's probe clients, unless the user searches for them.

import { json } from "./api.js";
import { h, show } from "./dom.js";
import { formatSize } from "./format-size.js";
import { may } from "./user.js";

const PAGE_SIZE = 50;
const PROBE_PREFIX = "trivet-console/";
// Pages without a visible key are skipped, up to this many in a row.
const MAX_SKIPPED_PAGES = 20;

export function keyList(store, root, onChoose) {
  const input = h("input", { type: "search", id: "prefix", placeholder: "All keys that begin with …", autocomplete: "off", spellcheck: "false" });
  const keyInput = h("input", { type: "text", id: "new-key", placeholder: "A key, such as plum", autocomplete: "off", spellcheck: "false" });
  const conflicts = h("input", { type: "checkbox", id: "only-conflicts", onchange: find });
  const filter = h("label", { class: "key-filter small", hidden: true }, conflicts, "Only conflicts between sites");
  const deleted = h("input", { type: "checkbox", id: "with-deleted", onchange: find });
  const deletedFilter = h("label", { class: "key-filter small" }, deleted, "Show deleted keys that have a history");
  const list = h("ul", { class: "keys" });
  const note = h("p", { class: "soft small", role: "status" });
  const more = h("button", { type: "button", hidden: true }, "More");
  const up = h("button", { type: "button", hidden: true, onclick: () => enter(parent()) }, "Parent folder");
  let next;
  let latestRequest = 0;

  show(root,
    h("form", { class: "line", onsubmit: open }, h("label", { for: "new-key" }, "Open a key"), keyInput, h("button", {}, "Open")),
    h("form", { class: "line", onsubmit: find }, h("label", { for: "prefix" }, "Find keys"), input, h("button", {}, "Find")),
    deletedFilter, filter, up, list, more, note);
  store.on(["sites"], () => {
    filter.hidden = store.get("sites").plan === undefined && !conflicts.checked;
  });
  more.addEventListener("click", () => load(next));
  store.on(["user"], () => {
    if (!may(store, "read", input.value)) {
      input.value = store.get("user").read[0] ?? "";
      load();
    }
  });

  function open(event) {
    event.preventDefault();
    if (keyInput.value !== "") {
      onChoose(keyInput.value);
    }
  }

  function find(event) {
    event?.preventDefault();
    return load();
  }

  function parent() {
    return input.value.replace(/[^/]*\/?$/, "");
  }

  function enter(prefix) {
    input.value = prefix;
    input.focus();
    return load();
  }

  /** Only the latest request is shown, so that concurrent requests do not list a key twice. */
  async function load(after, pages = MAX_SKIPPED_PAGES) {
    const requestNumber = ++latestRequest;
    up.hidden = !input.value.includes("/") || !may(store, "read", parent());
    if (!may(store, "read", input.value)) {
      const { read } = store.get("user");
      show(list);
      more.hidden = true;
      note.textContent = read.length === 0 ? "You may not read any keys." : `You may list only keys that begin with ${read.join(" or ")}`;
      return;
    }
    const query = new URLSearchParams({ prefix: input.value, limit: PAGE_SIZE, ...(after === undefined ? {} : { after }) });
    if (input.value === "") {
      query.delete("prefix");
    }
    if (conflicts.checked) {
      query.set("conflicts", "true");
    } else if (deleted.checked) {
      query.set("deleted", "true");
    }
    try {
      const page = await json(`/v1/kv?${query}${conflicts.checked ? "" : "&delimiter=/"}`);
      if (requestNumber !== latestRequest) {
        return;
      }
      const entries = [...(page.folders ?? []).map((key) => ({ key, folder: true })), ...page.keys,
        ...(page.deleted ?? []).map((key) => ({ key, isDeleted: true }))];
      const visible = entries.filter(({ key }) => !key.startsWith(PROBE_PREFIX) || input.value.startsWith(PROBE_PREFIX.slice(0, -1)));
      show(list, after === undefined ? [] : [...list.children], visible.map(item));
      next = page.next;
      more.hidden = next === undefined;
      if (visible.length === 0 && next !== undefined && pages > 1) {
        await load(next, pages - 1);
        return;
      }
      note.textContent = list.childElementCount > 0 ? ""
        : next !== undefined ? "Nothing was found so far. Press More to search on."
        : conflicts.checked ? "None of these keys has a conflict."
        : input.value !== "" ? "No key has this prefix." : "There are no keys yet. Open any key and save a value.";
    } catch (failure) {
      if (requestNumber === latestRequest) {
        note.textContent = failure.message;
      }
    }
  }

  function item({ key, folder, isDeleted, version, size, conflicts: others }) {
    const detail = folder ? "folder" : isDeleted ? "deleted"
      : others === undefined ? `version ${version}, ${formatSize(size)}` : `${others + 1} versions`;
    return h("li", {}, h("button", { type: "button", onclick: () => (folder ? enter(key) : onChoose(key)) },
      h(isDeleted ? "del" : "span", { class: "mono" }, key), h("span", { class: "soft small" }, detail)));
  }

  return { refresh: find };
}
