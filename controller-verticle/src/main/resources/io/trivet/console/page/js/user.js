// The user of this page. The page hides what the user may not do; the controller enforces it.

import { json, signOut } from "./api.js";
import { setText } from "./dom.js";

/** Loads the user whenever the page connects, because the token may have changed. */
export function currentUser(store, button) {
  async function load() {
    const { name, role, read, write, authenticated_by: method } = await json("/v1/whoami");
    const user = { name, role, read, write };
    if (store.get("user") === undefined) {
      store.set("user", user);
    } else if (JSON.stringify(user) !== JSON.stringify(store.get("user"))) {
      // Nothing that the previous user has loaded may stay on the page.
      location.reload();
    }
    const hasToken = method !== "certificate";
    button.hidden = method === "none";
    button.disabled = !hasToken;
    setText(button, `${name}, ${role}${hasToken ? " · Sign out" : ""}`);
  }

  button.addEventListener("click", signOut);
  // After a failure, the next connection tries again.
  store.on(["connection"], () => store.get("connection") === "live" && load().catch(() => {}));
}

export function isViewer(store) {
  return store.get("user")?.role === "viewer";
}

/** The action is "read" or "write". Until the user is known, the page lets the controller decide. */
export function may(store, action, key) {
  return store.get("user")?.[action].some((prefix) => key.startsWith(prefix)) ?? true;
}
