// Feeds the controller's event stream into the store, and tracks the state of the connection.

import { call } from "./api.js";
import { readEvents } from "./server-sent-events.js";
import { whileVisible } from "./while-visible.js";

const SILENT_AFTER_MILLIS = 2500;
const RECONNECT_AFTER_MILLIS = 20000;

export function subscribeToUpdates(store) {
  let lastDataAt = 0;

  function onData() {
    lastDataAt = Date.now();
    setConnection("live");
  }

  function setConnection(value) {
    if (store.get("connection") !== value) {
      store.set("connection", value);
    }
  }

  /** Reads the stream until it ends, and returns the resulting connection state. */
  async function listen(signal) {
    lastDataAt = Date.now();
    const response = await call(store.get("wants-probes") ? "/console/events?probe" : "/console/events", { signal });
    if (response.ok) {
      await readEvents(response, (event) => store.set(event.name, JSON.parse(event.data)), onData);
      return "lost";
    }
    store.set("refusal", (await response.json()).detail);
    return "refused";
  }

  const stream = whileVisible(async (signal) => {
    const wantedProbes = store.get("wants-probes");
    const end = await listen(signal).catch(() => "lost");
    setConnection(document.hidden || signal.reason === "renewal" || wantedProbes !== store.get("wants-probes") ? "away" : end);
  });
  store.on(["wants-probes"], stream.reconnect);

  // A frozen controller keeps its connection open but sends nothing. The stream continues when the controller resumes.
  setInterval(() => {
    const silence = document.hidden ? 0 : Date.now() - lastDataAt;
    if (silence > RECONNECT_AFTER_MILLIS) {
      stream.reconnect();
    } else if (silence > SILENT_AFTER_MILLIS && ["live", "away"].includes(store.get("connection"))) {
      setConnection("silent");
    }
  }, 500);
}
