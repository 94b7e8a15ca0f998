// Signs in at an OpenID Connect provider, with an authorization code and PKCE (RFC 7636), and renews the tokens.
// A `provider` has the fields that a node sends with a 401: `issuer`, `client_id` and `scope`.

const ATTEMPT_STORAGE_KEY = "trivet-sign-in";
const TIMEOUT_MILLIS = 10000;
const USUAL_LIFETIME_SECONDS = 300;
const REDIRECT_URI = `${location.origin}/`;

/** Leaves this page for the provider's. The prompt "none" returns at once, and "login" lets the person choose another account. */
export async function startSignIn(provider, prompt) {
  const isSilent = prompt === "none";
  if (!isSecureContext) {
    throw new Error("A sign-in needs HTTPS. Open the console with https://.");
  }
  const url = await endpoint(provider, "authorization_endpoint");
  const [state, verifier] = [randomText(), randomText()];
  Object.entries({
    response_type: "code", client_id: provider.client_id, scope: provider.scope, redirect_uri: REDIRECT_URI, state,
    code_challenge: base64Url(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(verifier))),
    code_challenge_method: "S256", ...(prompt && { prompt }),
  }).forEach(([name, value]) => url.searchParams.set(name, value));
  sessionStorage.setItem(ATTEMPT_STORAGE_KEY, JSON.stringify({ provider, state, verifier, isSilent, place: location.hash }));
  location.assign(url);
}

/** Takes the provider's answer from this page's URL. Resolves to the session, or to undefined if a silent attempt has failed. */
export async function finishSignIn() {
  const answer = new URLSearchParams(location.search);
  const attempt = JSON.parse(sessionStorage.getItem(ATTEMPT_STORAGE_KEY));
  // Anyone can send a link with these parameters. It must neither sign the user in as its author, nor show its text.
  const isOwn = attempt !== null && answer.get("state") === attempt.state
    && [null, attempt.provider.issuer].includes(answer.get("iss"));
  history.replaceState(null, "", REDIRECT_URI + (isOwn ? attempt.place : ""));
  if (!isOwn) {
    throw new Error("This tab has not started that sign-in, so it was ignored.");
  }
  sessionStorage.removeItem(ATTEMPT_STORAGE_KEY);
  if (answer.has("error")) {
    return attempt.isSilent ? undefined : refuse(Object.fromEntries(answer));
  }
  return requestTokens(attempt.provider, {
    grant_type: "authorization_code", code: answer.get("code"), redirect_uri: REDIRECT_URI, code_verifier: attempt.verifier,
  });
}

export function renew({ provider, refreshToken }) {
  return requestTokens(provider, { grant_type: "refresh_token", refresh_token: refreshToken });
}

async function requestTokens(provider, form) {
  const body = new URLSearchParams({ client_id: provider.client_id, ...form });
  const tokens = await fetchJson(provider, await endpoint(provider, "token_endpoint"), { method: "POST", body });
  if (tokens.access_token === undefined) {
    refuse(tokens);
  }
  const lifetime = 1000 * (tokens.expires_in ?? USUAL_LIFETIME_SECONDS);
  return {
    provider, token: tokens.access_token, refreshToken: tokens.refresh_token ?? form.refresh_token,
    renewAt: Date.now() + lifetime / 2, expiresAt: Date.now() + lifetime,
  };
}

function refuse({ error, error_description: description }) {
  throw Object.assign(new Error(`The provider has refused the sign-in: ${description ?? error}`), { isFinal: error === "invalid_grant" });
}

/** The page's security policy allows only the issuer's origin, but it does not restrict a navigation. */
async function endpoint(provider, name) {
  const discovery = await fetchJson(provider, `${provider.issuer.replace(/\/$/, "")}/.well-known/openid-configuration`);
  const { origin } = new URL(provider.issuer);
  if (discovery.issuer !== provider.issuer || !discovery[name]?.startsWith(`${origin}/`)) {
    throw new Error(`The provider ${provider.issuer} has no ${name} at ${origin}, so the console cannot use it.`);
  }
  return new URL(discovery[name]);
}

function fetchJson({ issuer }, url, options) {
  return fetch(url, { ...options, redirect: "error", signal: AbortSignal.timeout(TIMEOUT_MILLIS) })
    .then((response) => response.json())
    .catch(() => {
      throw new Error(`The provider ${issuer} cannot be reached. It may be down, or may not allow the web origin ${location.origin}.`);
    });
}

function randomText() {
  return base64Url(crypto.getRandomValues(new Uint8Array(32)));
}

function base64Url(bytes) {
  return btoa(String.fromCharCode(...new Uint8Array(bytes))).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
