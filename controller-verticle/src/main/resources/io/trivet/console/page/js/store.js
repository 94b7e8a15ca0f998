// Holds the page's state by topic, and notifies listeners of changes.

export function createStore() {
  const values = new Map();
  const listeners = new Set();
  const changed = new Set();
  let scheduled = false;

  function notify() {
    scheduled = false;
    const topics = new Set(changed);
    changed.clear();
    for (const { subscribed, listener } of listeners) {
      if (subscribed.some((topic) => topics.has(topic))) {
        listener();
      }
    }
  }

  return {
    get: (topic, fallback) => (values.has(topic) ? values.get(topic) : fallback),
    set(topic, value) {
      // Deliver a pending value first. Some topics, such as "second", carry events that must not be skipped.
      if (changed.has(topic)) {
        notify();
      }
      values.set(topic, value);
      changed.add(topic);
      if (!scheduled) {
        scheduled = true;
        queueMicrotask(notify);
      }
    },
    /** Calls the listener after any of these topics changes. Returns a function that unsubscribes. */
    on(subscribed, listener) {
      const entry = { subscribed, listener };
      listeners.add(entry);
      return () => listeners.delete(entry);
    },
  };
}
