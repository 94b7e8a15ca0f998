// HTTP requests to this controller. Asks the user for the token if the cluster needs one.

import { promptForToken, token } from "./session.js";

/** Header values allow only one-byte characters, so each UTF-8 byte becomes one character. */
function asHeaderValue(text) {
  return String.fromCharCode(...new TextEncoder().encode(text));
}

/** Never asks for a token, so it suits requests that the page repeats in the background. */
export async function send(path, options = {}) {
  return sendWith(await token(), path, options);
}

function sendWith(sentToken, path, options) {
  const headers = new Headers(options.headers);
  if (sentToken) {
    headers.set("Authorization", `Bearer ${asHeaderValue(sentToken)}`);
  }
  return fetch(path, { ...options, headers, cache: "no-store" });
}

export async function call(path, options = {}) {
  const sentToken = await token();
  const response = await sendWith(sentToken, path, options);
  const problem = [401, 403].includes(response.status) ? await response.clone().json().catch(() => ({})) : {};
  // The token of a linked site is valid, but it cannot open the console.
  const isSite = path === "/v1/whoami" && response.status === 403;
  if (response.status !== 401 && !isSite) {
    return response;
  }
  // Another request may have prompted for a new token in the meantime.
  if (sentToken === await token()) {
    await promptForToken(sentToken || isSite ? problem.detail : undefined, problem.sign_in);
  }
  return call(path, options);
}

/** Returns the response's JSON, or throws an error with the server's message. */
export async function json(path, options) {
  const response = await call(path, options);
  const content = await response.json().catch(() => ({}));
  if (!response.ok) {
    throw Object.assign(new Error(content.detail ?? `The controller responded with status ${response.status}.`), { status: response.status });
  }
  return content;
}
