// The client of the fault server, which deploy/local starts to pause, kill and start processes. Without a fault server,
// the buttons show the command for the user to run.

import { json } from "./api.js";
import { toast } from "./toast.js";

const POLL_MILLIS = 2000;

/** Only a cluster with a fault server or a command shows faults, the tour, and test clients that start unasked. */
export function isDemonstration(store) {
  const about = store.get("about");
  return about?.fault_server !== undefined || about?.command !== undefined;
}

export function createFaultServer(store) {
  let about = {};

  async function call(path, options = {}) {
    const headers = { ...options.headers, Authorization: `Bearer ${about.fault_server_key}` };
    const response = await fetch(about.fault_server + path, { ...options, headers, cache: "no-store" });
    const content = await response.json();
    if (response.status === 401) {
      // The key changes whenever the cluster restarts.
      about = await json("/console/about");
    }
    if (!response.ok) {
      throw new Error(content.message);
    }
    return content;
  }

  async function refresh() {
    if (about.fault_server === undefined || document.hidden) {
      return;
    }
    try {
      const state = await call("/state");
      store.set("processes", state.parts);
      store.set("link-proxies", state.links);
      store.set("faults", state.history);
      store.set("fault-server-up", true);
    } catch {
      store.set("fault-server-up", false);
    }
  }

  function setBusy(name, label) {
    const updated = new Map(store.get("busy", new Map()));
    label === undefined ? updated.delete(name) : updated.set(name, label);
    store.set("busy", updated);
  }

  /** How the buttons work: "fault-server", "command" (the user runs a command), or undefined (not at all). */
  function mode() {
    if (about.fault_server !== undefined) {
      return store.get("fault-server-up") ? "fault-server" : undefined;
    }
    return about.command === undefined ? undefined : "command";
  }

  return {
    mode,
    /** Fetches the fault server's address. Retries, because the controller may be starting or frozen. */
    async start() {
      try {
        about = await json("/console/about");
      } catch {
        setTimeout(() => this.start(), POLL_MILLIS);
        return;
      }
      await refresh();
      store.set("about", about);
      setInterval(refresh, POLL_MILLIS);
    },
    /** Runs an action, and shows a toast if it fails. */
    async act(action, name, label) {
      if (mode() === "command") {
        store.set("suggested-command", `${about.command} ${action} ${name}`);
        return;
      }
      setBusy(name ?? "", label);
      setTimeout(refresh, 150);
      try {
        await call("/do", {
          method: "POST",
          headers: { "Content-Type": "application/json" },
          body: JSON.stringify(name === undefined ? { action } : { action, name }),
        });
      } catch (failure) {
        toast(failure.message);
      } finally {
        setBusy(name ?? "", undefined);
        await refresh();
      }
    },
  };
}
