// The panel of linked sites: each link's state and lag, and the shared prefixes. It is hidden without a plan.

import { send } from "./api.js";
import { h, patch, setText } from "./dom.js";

const POLL_MILLIS = 1000;
const POLL_WITHOUT_PLAN_MILLIS = 10000;
const TIMEOUT_MILLIS = 6000;
const KINDS = { up: "ok", "catching-up": "warn", down: "error" };

export function sites(store, faultServer, root, badge) {
  let nextPollAt = 0;
  const hasPlan = () => store.get("sites")?.proposal !== undefined;

  async function poll() {
    if (document.hidden || store.get("connection") !== "live" || performance.now() < nextPollAt) {
      return;
    }
    nextPollAt = Infinity;
    const status = await send("/v1/sites", { signal: AbortSignal.timeout(TIMEOUT_MILLIS) })
      .then((response) => (response.ok ? response.json() : undefined)).catch(() => undefined);
    store.set("sites", status ?? { ...store.get("sites"), isStale: true });
    nextPollAt = performance.now() + (hasPlan() ? 0 : POLL_WITHOUT_PLAN_MILLIS);
  }

  function draw() {
    root.hidden = badge.hidden = !hasPlan();
    if (root.hidden) {
      return;
    }
    const { site, proposal, plan, links, reason, isStale } = store.get("sites");
    const isKnown = !isStale && store.get("connection") === "live";
    const proxies = faultServer.mode() === "fault-server" ? store.get("link-proxies", []) : [];
    const prefixes = Object.entries(plan?.prefixes ?? {});
    const withoutHome = prefixes.find(([, { home }]) => home === undefined)?.[0];
    setText(badge, `site ${site}`);
    patch(root,
      h("div", {}, h("h2", {}, `Links of site ${site}`),
        links.map((link) => linkRow(isKnown ? link : { site: link.site, state: "unknown" },
          proposal.sites[link.site] ?? [], proxies.find((proxy) => proxy.site === link.site))),
        reason !== undefined && h("p", { class: "small" }, h("span", { class: "pill warn" }, "The plan is waiting"), ` ${reason}`),
        proxies.length > 0 && withoutHome !== undefined && h("p", { class: "soft small" },
          `Try a conflict: cut ${links.length > 1 ? "all links" : "the link"}, save the key `, h("code", {}, `${withoutHome}plum`),
          " here and at another site, and reconnect.")),
      h("div", {}, h("h2", {}, "Shared prefixes"), prefixes.map(([prefix, { home }]) =>
        h("p", {}, h("code", {}, prefix), h("span", { class: "soft small" }, home === undefined ? " every site writes" : ` only ${home} writes`)))));
  }

  // The buttons have no listeners of their own, because `patch` reuses elements.
  root.addEventListener("click", ({ target }) => {
    const site = target.dataset.link;
    if (site !== undefined) {
      const { cut } = store.get("link-proxies").find((proxy) => proxy.site === site);
      faultServer.act(cut ? "reconnect" : "cut", site);
    }
  });
  store.on(["sites", "link-proxies", "fault-server-up", "connection"], draw);
  store.on(["connection"], poll);
  setInterval(poll, POLL_MILLIS);
}

/** Only deploy/local has a proxy, which can cut the link. */
function linkRow({ site, state, lag_ms: lag, error }, urls, proxy) {
  const url = proxy?.console ?? consoleUrl(urls);
  return h("div", { class: "site-link", "data-site": site },
    h("span", { class: "name" }, `From site ${site}`),
    h("span", { class: `pill ${KINDS[state] ?? ""}` }, state.replace("-", " ")),
    h("span", { class: "soft small lag" }, lag === undefined ? "This site cannot report its links now." : `${formatLag(lag)} behind`),
    url !== undefined && h("a", { class: "small", href: `${url}${location.hash}`, target: "_blank" }, "Open its console"),
    proxy !== undefined && h("button", { type: "button", "data-link": site }, proxy.cut ? "Reconnect" : "Cut the link"),
    error !== undefined && !proxy?.cut && h("p", { class: "soft small" }, error));
}

/** Prefers a port on the user's machine, because a browser cannot resolve the names of containers. */
function consoleUrl(urls) {
  return urls.find((url) => /^https?:\/\/(127\.0\.0\.1|localhost):/.test(url)) ?? urls.find((url) => /^https?:/.test(url));
}

function formatLag(millis) {
  return millis < 100000 ? `${(millis / 1000).toFixed(1)} s` : `${Math.round(millis / 60000)} min`;
}
