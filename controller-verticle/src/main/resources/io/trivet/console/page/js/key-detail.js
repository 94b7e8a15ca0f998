// The panel for one key: its value, the edit buttons, its history, its replicas and its changes.

import { confirmAction } from "./confirm.js";
import { h, setText, show } from "./dom.js";
import { watchKey } from "./key-changes.js";
import { keyHistory } from "./key-history.js";
import { replicas } from "./key-replicas.js";
import { keySource } from "./key-source.js";
import { keep, load, NO_VALUE, remove, save } from "./key-value.js";
import { keyVersions } from "./key-versions.js";
import { formatJson } from "./format-json.js";
import { formatTime } from "./format-time.js";
import { may } from "./user.js";

export function keyDetail(store, root, onChange) {
  let close = () => {};
  show(root, h("p", { class: "soft" }, "Choose a key, or open one by its name."));
  return {
    open(key) {
      close();
      close = openKey(store, key, root, onChange);
    },
  };
}

/** Shows a key and returns a function that closes it. Late responses for one key never appear under another key. */
function openKey(store, key, root, onChange) {
  if (!may(store, "read", key)) {
    show(root, h("h2", { class: "mono key-name" }, key), h("p", { class: "message error" }, "You may not read this key."));
    return () => {};
  }
  const isReadOnly = !may(store, "write", key);
  let loaded;
  let latestRequest = 0;
  const path = `/v1/kv/${encodeURIComponent(key)}`;
  const value = h("textarea", { id: "value", rows: "4", spellcheck: "false", readonly: isReadOnly, oninput: showFormatted });
  const formattedText = h("pre", { class: "mono", tabindex: "0" });
  const formatted = h("details", { class: "formatted", open: true, hidden: true }, h("summary", { class: "small soft" }, "Formatted JSON"), formattedText);
  const source = keySource(store);
  const statusLine = h("p", { class: "message", role: "status" });
  const versionRoot = h("div", { class: "conflict", hidden: true });
  const historyRoot = h("div", { id: "history" });
  const replicaRoot = h("div", { class: "replicas" });
  const changeRoot = h("div");
  const readButton = h("button", {}, "Read");
  const saveButton = actionButton("Save", () => write(loaded), "primary");
  const deleteButton = actionButton("Delete", deleteKey, "danger");
  const editConflict = h("div", { class: "edit-conflict", hidden: true });
  show(root,
    h("h2", { class: "mono key-name" }, key),
    versionRoot,
    h("form", { class: "line", onsubmit: (event) => { event.preventDefault(); read(); } },
      h("label", { for: "from" }, "Read"), source.select, readButton),
    h("label", { for: "value", class: "small soft" }, "Value"), value,
    h("div", { class: "actions", hidden: isReadOnly }, saveButton, deleteButton),
    statusLine,
    editConflict,
    formatted,
    h("h3", {}, "History"), historyRoot,
    h("h3", {}, "Replicas"), replicaRoot,
    h("h3", {}, "Live changes"), changeRoot);
  const replicaView = replicas(key, replicaRoot, store);
  const versionView = keyVersions(store, key, versionRoot, isReadOnly ? undefined : (version, etag) => replaceValue(() => keep(path, version, etag)),
    () => value.value === loaded.text && read());
  const historyView = keyHistory(key, historyRoot, isReadOnly ? undefined : replaceValue);
  const changes = watchKey(key, changeRoot, () => {
    replicaView.refresh();
    historyView.onChange();
  });
  setLoaded({ readOnlyReason: "The value has not been read" });
  read();

  function setLoaded(found) {
    loaded = found;
    editConflict.hidden = true;
    enableButtons(true);
  }

  /** Saving stays disabled for a value that is unread or not plain text. The text area would corrupt it. */
  function enableButtons(isIdle) {
    [readButton, deleteButton, ...editConflict.querySelectorAll("button")].forEach((button) => { button.disabled = !isIdle; });
    saveButton.disabled = !isIdle || loaded.readOnlyReason !== undefined;
  }

  /** Keeps the text area's content if the user types during the read, or if the key does not exist. */
  async function read() {
    const before = value.value;
    const from = source.query();
    await runWithStatus("Reading …", () => load(path + from), (found) => {
      if (found === NO_VALUE && from !== "") {
        // Other replicas may have a value. Saving now would lose its content type and TTL.
        setLoaded({ readOnlyReason: "The value has not been read" });
        return "This worker does not have the key. Read the latest value to edit it.";
      }
      if (found === NO_VALUE) {
        setLoaded(found);
        return "The key does not exist.";
      }
      if (value.value !== before) {
        showConflict(found);
        return "You typed during the read, so the stored value is shown below your text.";
      }
      return edit(found);
    });
    replicaView.refresh();
    historyView.refresh();
  }

  /** Puts a value into the text area, and returns the text for the status line. */
  function edit(found) {
    setLoaded(found);
    value.value = found.text;
    showFormatted();
    return describe(isReadOnly ? { ...found, readOnlyReason: undefined } : found);
  }

  /** Lets the user choose between the typed text and the stored value. An overwrite is conditional too. */
  function showConflict(stored) {
    editConflict.hidden = false;
    if (stored === NO_VALUE) {
      show(editConflict,
        h("p", {}, "The key was deleted or has expired. You can create it again with your text, without an expiry."),
        h("div", { class: "actions" }, actionButton("Create again", () => write({ ...loaded, etag: undefined }))));
      return;
    }
    const isEditable = stored.readOnlyReason === undefined;
    show(editConflict,
      h("p", {}, h("strong", {}, `Version ${stored.version} is stored now. `),
        isEditable ? "Copy what you need into your text before you overwrite it." : `${stored.readOnlyReason}, so you cannot overwrite it here.`),
      h("pre", { class: "mono", tabindex: "0" }, stored.text),
      h("div", { class: "actions" },
        isEditable && actionButton("Overwrite", () => write(stored)),
        actionButton("Discard my text", () => runWithStatus("Reading …", async () => stored, edit))));
  }

  function showFormatted() {
    const text = formatJson(value.value);
    formatted.hidden = text === undefined;
    setText(formattedText, text ?? "");
  }

  async function deleteKey() {
    const consequence = historyView.keepsPresentValue() ? "Its value stays readable in its history, unless the disks are exhausted." : "You cannot undo this.";
    if (await confirmAction("Delete", `the key ${key}`, consequence)) {
      await change("Deleting …", () => remove(path), () => "Deleted.");
    }
  }

  function write(base) {
    return change("Saving …", () => save(path, value.value, base),
      ({ version }) => `Saved as version ${version} on a majority of the replicas.`);
  }

  async function replaceValue(request) {
    let isKept = false;
    await runWithStatus("Saving …", request, () => {
      isKept = true;
      return "Saved.";
    });
    if (isKept) {
      onChange();
      await read();
    }
  }

  /** Allows one change at a time. Otherwise the second half of a double click would fail and hide the first success. */
  async function change(progressText, request, onSuccess) {
    const focused = document.activeElement;
    enableButtons(false);
    await runWithStatus(progressText, request, (result) => {
      setLoaded(result);
      return onSuccess(result);
    });
    enableButtons(true);
    // A button loses the focus when it is disabled.
    if (document.activeElement === document.body) {
      focused.focus();
    }
    onChange();
    replicaView.refresh();
    historyView.onChange();
  }

  /** Runs a request and shows its result, unless a newer request has started in the meantime. */
  async function runWithStatus(progressText, request, onSuccess) {
    const requestNumber = ++latestRequest;
    statusLine.classList.remove("error");
    setText(statusLine, progressText);
    let failure;
    const result = await request().catch((thrown) => { failure = thrown; });
    if (requestNumber === latestRequest) {
      statusLine.classList.toggle("error", failure !== undefined);
      setText(statusLine, failure === undefined ? onSuccess(result) : failure.message);
      if (failure?.stored !== undefined) {
        showConflict(failure.stored);
      }
    }
  }

  return () => {
    source.stop();
    replicaView.stop();
    versionView.stop();
    historyView.stop();
    changes.stop();
  };
}

function actionButton(text, onclick, kind) {
  return h("button", { type: "button", class: kind, onclick, "data-key-act": text }, text);
}

function describe({ version, replica, expiresAt, readOnlyReason }) {
  return `Version ${version}, from ${replica}.`
    + (expiresAt === undefined ? "" : ` The key expires at ${formatTime(expiresAt)}.`)
    + (readOnlyReason === undefined ? "" : ` ${readOnlyReason}, so you can delete it here but not edit it.`);
}
