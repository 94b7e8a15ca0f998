// This tab's token, which is either pasted or from a sign-in. Only sessionStorage holds it, so it ends with the tab.

import { byId } from "./dom.js";
import { finishSignIn, renew, startSignIn } from "./provider.js";

const SESSION_STORAGE_KEY = "trivet-session";
// This flag is not a secret. It tells a new tab to try the provider's own session.
const HAS_SIGNED_IN_STORAGE_KEY = "trivet-has-signed-in";
const RENEWAL_CHECK_MILLIS = 2000;

/** Sends "change" after the user has pasted a token, and "renew" after a renewal. */
export const tokenChanges = new EventTarget();

const isAnswerOfProvider = new URLSearchParams(location.search).has("state");
let pendingPrompt;
let pendingRenewal;
let providerProblem;

const started = isAnswerOfProvider && finishSignIn().then((found) => {
  if (found === undefined) {
    localStorage.removeItem(HAS_SIGNED_IN_STORAGE_KEY);
  } else {
    localStorage.setItem(HAS_SIGNED_IN_STORAGE_KEY, "true");
    keep(found);
  }
}, noteProblem);
setInterval(renewIfDue, RENEWAL_CHECK_MILLIS);

function session() {
  return JSON.parse(sessionStorage.getItem(SESSION_STORAGE_KEY)) ?? {};
}

function keep(changed) {
  sessionStorage.setItem(SESSION_STORAGE_KEY, JSON.stringify(changed));
  providerProblem = undefined;
}

function noteProblem(failure) {
  providerProblem = failure.message;
}

/** Waits for a renewal only if the token has expired, so the page keeps working while the provider is down. */
export async function token() {
  await started;
  if (Date.now() >= session().expiresAt && !pendingPrompt) {
    await renewIfDue();
  }
  return session().token;
}

function renewIfDue() {
  const old = session();
  if (old.refreshToken !== undefined && Date.now() >= old.renewAt) {
    // The user may paste another token meanwhile.
    const unlessReplaced = (action) => (result) => session().token === old.token && action(result);
    pendingRenewal ??= renew(old).then(unlessReplaced((renewed) => {
      keep(renewed);
      if (byId("token-input").value === "") {
        byId("token-dialog").close();
      }
      tokenChanges.dispatchEvent(new Event("renew"));
    }), unlessReplaced((failure) => {
      keep(failure.isFinal ? { token: old.token } : old);
      noteProblem(failure);
    })).finally(() => { pendingRenewal = undefined; });
  }
  return pendingRenewal;
}

/** Concurrent requests share one dialog. `provider` is undefined if the cluster offers no sign-in. */
export function promptForToken(refusal, provider) {
  pendingPrompt ??= new Promise((resolve) => {
    const [dialog, input, message] = ["token-dialog", "token-input", "token-refused"].map(byId);
    const showProblems = () => {
      message.textContent = [refusal, providerProblem].filter(Boolean).join(" ");
      message.hidden = message.textContent === "";
    };
    const signIn = (prompt) => startSignIn(provider, prompt).catch(noteProblem).then(showProblems);
    showProblems();
    byId("sign-in").hidden = provider === undefined;
    // After a refusal, the provider's session would only bring back the same account.
    byId("sign-in").onclick = () => signIn(session().token && "login");
    byId("token-form").open = provider === undefined;
    byId("token-form").firstElementChild.hidden = provider === undefined;
    byId("token-submit").classList.toggle("primary", provider === undefined);
    dialog.addEventListener("close", () => {
      if (input.value.trim() !== "") {
        keep({ token: input.value.trim() });
      }
      input.value = "";
      pendingPrompt = undefined;
      resolve();
      tokenChanges.dispatchEvent(new Event("change"));
    }, { once: true });
    dialog.showModal();
    // A page that has just come from the provider must not go back by itself, or it could do so for ever.
    if (provider && !session().token && !isAnswerOfProvider && localStorage.getItem(HAS_SIGNED_IN_STORAGE_KEY)) {
      signIn("none");
    }
  });
  return pendingPrompt;
}

/** A pasted token has no provider, so the dialog then asks for another. */
export async function switchAccount() {
  const { provider } = session();
  return provider ? startSignIn(provider, "login") : signOut();
}

export function signOut() {
  sessionStorage.removeItem(SESSION_STORAGE_KEY);
  localStorage.removeItem(HAS_SIGNED_IN_STORAGE_KEY);
  location.reload();
}
