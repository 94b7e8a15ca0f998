// The user of this page. The page hides what the user may not do; the controller enforces it.

import { json } from "./api.js";
import { byId, h, setText, show } from "./dom.js";
import { signOut, switchAccount, tokenChanges } from "./session.js";
import { toast } from "./toast.js";

const RETRY_MILLIS = 1000;

/** Resolves to the `users` of the token, with all their prefixes in `read` and `write`. Retries, because the controller may be starting. */
export async function signIn(store, button, note) {
  async function load() {
    const { users, person, authenticated_by: method } = await json("/v1/whoami");
    const hasToken = method !== "certificate";
    button.hidden = method === "none";
    setText(button, person ?? users[0].name);
    const item = (id, text, onclick) => hasToken && h("button", { class: "quiet", id, type: "button", onclick }, text);
    show(byId("user-menu"),
      h("ul", { "aria-label": "Your teams" }, users.map(({ name, role }) => h("li", {}, `${name}, ${role}`))),
      item("switch-account", "Switch account", () => switchAccount().catch((failure) => toast(failure.message))),
      item("sign-out", "Sign out", signOut));
    const all = (action) => [...new Set(users.flatMap((each) => each[action]))];
    return { users, read: all("read"), write: all("write") };
  }

  /** Nothing that the previous user has loaded may stay on the page. After a failure, the next change checks again. */
  function reloadForAnotherUser() {
    load().then((present) => JSON.stringify(present) !== JSON.stringify(user) && location.reload(), () => {});
  }

  let user;
  while (user === undefined) {
    user = await load().catch((failure) => {
      setText(note, `${failure.message} Trying again …`);
      return new Promise((resolve) => setTimeout(resolve, RETRY_MILLIS));
    });
  }
  note.hidden = true;
  store.set("user", user);
  tokenChanges.addEventListener("change", reloadForAnotherUser);
  store.on(["connection"], () => ["live", "refused"].includes(store.get("connection")) && reloadForAnotherUser());
  return user;
}

/** Other users see only their keys, locks and quotas. */
export function mayMonitor(store) {
  return store.get("user").users.some(({ role }) => ["viewer", "operator"].includes(role));
}

export function mayAdminister(store) {
  return store.get("user").users.some(({ role, read, write }) => role === "operator" && read.includes("") && write.includes(""));
}

/** The action is "read" or "write". */
export function may(store, action, key) {
  return store.get("user")[action].some((prefix) => key.startsWith(prefix));
}
