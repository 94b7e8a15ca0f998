// The panel for one key: its value, the edit buttons, its history, its replicas and its changes.

import { confirmAction } from "./confirm.js";
import { h, setText, show } from "./dom.js";
import { watchKey } from "./key-changes.js";
import { keyHistory } from "./key-history.js";
import { replicas } from "./key-replicas.js";
import { keep, load, NO_VALUE, remove, save } from "./key-value.js";
import { keyVersions } from "./key-versions.js";
import { formatJson, jsonError } from "./format-json.js";
import { formatTime } from "./format-time.js";
import { may, mayMonitor } from "./user.js";

/** Late responses for one key never appear under another key. */
export function openKey(store, key, root, onChange) {
  if (!may(store, "read", key)) {
    show(root, h("p", { class: "message error" }, "You may not read this key."));
    return undefined;
  }
  // A browser removes these names from a URL's path, even if they are encoded.
  if (key === "." || key === "..") {
    show(root, h("p", { class: "message error" }, "A browser cannot request this key. Use the command line."));
    return undefined;
  }
  const isReadOnly = !may(store, "write", key);
  let loaded;
  let savedText = "";
  let latestRequest = 0;
  let latestReplicaRequest;
  let runningRequest;
  let mayBeOutdated = false;
  let following;
  const path = `/v1/kv/${encodeURIComponent(key)}`;
  const value = h("textarea", { id: "value", "aria-label": "Value", spellcheck: "false", readonly: isReadOnly, oninput: checkJson });
  const jsonLine = h("p", { class: "json-error small", role: "status" });
  const statusLine = h("p", { class: "message", role: "status" });
  const versionRoot = h("div", { class: "conflict", hidden: true });
  const historyRoot = h("div", { id: "history" });
  const replicaRoot = h("details", { class: "replicas", hidden: !mayMonitor(store) });
  const changeRoot = h("div");
  const readButton = actionButton("Reload", () => reload());
  const saveButton = actionButton("Save", () => write(loaded), "primary");
  const formatButton = actionButton("Format JSON", () => setValue(formatJson(value.value)));
  const deleteButton = actionButton("Delete", deleteKey, "danger");
  const editConflict = h("div", { class: "edit-conflict", hidden: true });
  show(root,
    versionRoot, value, jsonLine,
    h("div", { class: "actions" }, !isReadOnly && saveButton, readButton, formatButton, !isReadOnly && deleteButton),
    statusLine,
    editConflict,
    h("h2", {}, "History"), historyRoot,
    h("h2", {}, "Live changes"), changeRoot,
    replicaRoot);
  const replicaView = mayMonitor(store) ? replicas(key, replicaRoot, store, reload) : undefined;
  const versionView = keyVersions(store, key, versionRoot, isReadOnly ? undefined : (version, etag) => replaceValue(() => keep(path, version, etag)),
    () => !hasUnsavedText() && read());
  const historyView = keyHistory(key, historyRoot, isReadOnly ? undefined : replaceValue);
  const changes = watchKey(key, changeRoot, () => {
    replicaView?.refresh();
    versionView.refresh();
    historyView.onChange();
    follow();
  });
  setLoaded({ readOnlyReason: "The value has not been read" });
  checkJson();
  read();

  function setLoaded(found) {
    loaded = found;
    savedText = found.text ?? savedText;
    editConflict.hidden = true;
    enableButtons(true);
  }

  /** Saving stays disabled for a value that is unread or not plain text. The text area would corrupt it. */
  function enableButtons(isIdle) {
    [readButton, deleteButton, ...editConflict.querySelectorAll("button")].forEach((button) => { button.disabled = !isIdle; });
    saveButton.disabled = !isIdle || loaded.readOnlyReason !== undefined;
  }

  async function reload(worker) {
    if (await mayDiscardText()) {
      await read(worker);
    }
  }

  /** Keeps the text area's content if the user types during the read, or if the key does not exist. */
  async function read(worker = "") {
    const before = value.value;
    const from = worker && `?consistency=local&worker=${encodeURIComponent(worker)}`;
    if (from !== "") {
      // The user wants to see this replica, so only a later change may replace its value.
      latestReplicaRequest = latestRequest + 1;
      mayBeOutdated = false;
    }
    await runWithStatus("Reading …", () => load(path + from), (found) => {
      if (found === NO_VALUE && from !== "") {
        // Other replicas may have a value. Saving now would lose its content type and TTL.
        setLoaded({ readOnlyReason: "The value has not been read" });
        return "This worker does not have the key. Read the latest value to edit it.";
      }
      if (found === NO_VALUE) {
        setLoaded(found);
        if (document.activeElement.matches("body, #new-key")) {
          value.focus();
        }
        return `The key does not exist.${isReadOnly ? "" : " Save a value to create it."}`;
      }
      if (value.value !== before) {
        showConflict(found);
        return "You typed during the read, so the stored value is shown below your text.";
      }
      return (worker && `From ${worker}, possibly stale: `) + edit(found);
    });
    replicaView?.refresh();
    historyView.refresh();
  }

  function follow() {
    mayBeOutdated = true;
    following ??= followStoredValue().finally(() => { following = undefined; });
  }

  /** Shows the changes of other clients, but never replaces typed text. Reads one at a time, however busy the key is. */
  async function followStoredValue() {
    while (mayBeOutdated) {
      mayBeOutdated = false;
      const requestNumber = latestRequest;
      await runningRequest;
      const found = await load(path).catch((failure) => ({ failure }));
      if (requestNumber !== latestRequest) {
        mayBeOutdated ||= latestRequest !== latestReplicaRequest;
      } else if ((found.failure !== undefined || found.etag !== loaded.etag) && editConflict.hidden) {
        statusLine.classList.toggle("error", found.failure !== undefined || hasUnsavedText());
        setText(statusLine, applyChange(found));
      }
    }
  }

  function applyChange(found) {
    if (found.failure !== undefined) {
      return `This value may be outdated. ${found.failure.message}`;
    }
    if (hasUnsavedText()) {
      return "The key has changed since you read it. Save shows the stored value, and Reload discards your text.";
    }
    const description = edit(found);
    return found === NO_VALUE ? "The key was deleted or has expired." : description;
  }

  /** Puts a value into the text area, and returns the text for the status line. */
  function edit(found) {
    setLoaded(found);
    setValue(found.text);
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
        actionButton("Discard my text", () => runWithStatus("Reading …", async () => stored, edit).then(follow))));
  }

  function setValue(text) {
    value.value = text;
    checkJson();
  }

  function hasUnsavedText() {
    return !isReadOnly && value.value !== savedText.replace(/\r\n?/g, "\n");
  }

  async function mayDiscardText() {
    return !hasUnsavedText() || confirmAction("Discard", "your changes", "You have not saved the value.");
  }

  /** Returns whether the text is meant as JSON, but is invalid. A leading "[" is not a sign, because INI files have it too. */
  function checkJson() {
    const isJson = key.endsWith(".json") || /[/+]json\s*(;|$)/.test(loaded.type) || /^\s*\{\s*"/.test(value.value) || formatJson(loaded.text ?? "") !== undefined;
    const error = isJson ? jsonError(value.value) : undefined;
    setText(jsonLine, error === undefined || value.value === "" ? "" : `This is not valid JSON: ${error}`);
    formatButton.hidden = [undefined, value.value.trimEnd()].includes(formatJson(value.value));
    return error !== undefined;
  }

  async function deleteKey() {
    const consequence = historyView.keepsPresentValue() ? "Its value stays readable in its history, unless the disks are exhausted." : "You cannot undo this.";
    if (await confirmAction("Delete", `the key ${key}`, consequence)) {
      await change("Deleting …", () => remove(path), () => {
        setValue("");
        return "Deleted.";
      });
    }
  }

  async function write(base) {
    if (!checkJson() || await confirmAction("Save", "invalid JSON", `Programs that read this key may fail. ${jsonLine.textContent}`)) {
      await change("Saving …", () => save(path, value.value, base), ({ version }) => `Saved as version ${version} on a majority of the replicas.`);
    }
  }

  async function replaceValue(request) {
    if (!await mayDiscardText()) {
      return;
    }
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
    replicaView?.refresh();
    historyView.onChange();
  }

  /** Runs a request and shows its result, unless a newer request has started in the meantime. */
  async function runWithStatus(progressText, request, onSuccess) {
    const requestNumber = ++latestRequest;
    statusLine.classList.remove("error");
    setText(statusLine, progressText);
    let failure;
    runningRequest = request().catch((thrown) => { failure = thrown; });
    const result = await runningRequest;
    if (requestNumber === latestRequest) {
      statusLine.classList.toggle("error", failure !== undefined);
      setText(statusLine, failure === undefined ? onSuccess(result) : failure.message);
      if (failure?.stored !== undefined) {
        showConflict(failure.stored);
      }
    }
  }

  return { hasUnsavedText, close: () => [replicaView, versionView, historyView, changes].forEach((part) => part?.stop()) };
}

function actionButton(text, onclick, kind) {
  return h("button", { type: "button", class: kind, onclick, "data-key-act": text }, text);
}

function describe({ version, writtenAt, expiresAt, readOnlyReason }) {
  return `Version ${version}${writtenAt === undefined ? "" : `, written at ${formatTime(writtenAt)}`}.`
    + (expiresAt === undefined ? "" : ` The key expires at ${formatTime(expiresAt)}.`)
    + (readOnlyReason === undefined ? "" : ` ${readOnlyReason}, so you can delete it here but not edit it.`);
}
