import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitepress";

const root = fileURLToPath(new URL("../..", import.meta.url));
const docs = path.join(root, "docs");
const read = (file) => readFileSync(path.join(root, file), "utf8");
const repository = read("pom.xml").match(/<trivet\.repository>(.+?)</)[1];
const mark = `data:image/svg+xml,${encodeURIComponent(
  read("controller-verticle/src/main/resources/io/trivet/console/page/mark.svg"),
)}`;
const capitalize = (text) => text[0].toUpperCase() + text.slice(1);

/** Turns a link that leaves docs/ into a link to the repository. VitePress checks the other links only in pages. */
function resolveLink(page, link) {
  if (/^(\w+:|#)/.test(link)) return link;
  const target = path.resolve(path.dirname(page), link);
  if (!existsSync(target.split("#")[0])) throw new Error(`${page} has a broken link: ${link}`);
  return target.startsWith(docs + path.sep) ? link : `${repository}/blob/main/${path.relative(root, target)}`;
}

/** The introduction of docs/README.md is the first group, and each row of its table is another. */
function sidebar() {
  const [introduction, table] = read("docs/README.md").split(/^\|-.*/m);
  const rows = [...table.matchAll(/^\| (.+?) \| (.+)/gm)].map(([, text, links]) => [text, links]);
  return [["start here", introduction], ...rows].map(([title, links], index) => ({
    text: capitalize(title),
    collapsed: index > 0,
    items: [...links.matchAll(/\[(.+?)\]\((.+?)\)/g)].map(([, text, link]) => ({
      text: capitalize(text),
      link: resolveLink(path.join(docs, "README.md"), link).replace(/^(?!\w+:)/, "/"),
    })),
  }));
}

function rewriteLinks(markdown) {
  markdown.core.ruler.push("repository_links", ({ tokens, env }) => {
    for (const token of tokens.flatMap((block) => block.children ?? [])) {
      if (token.type === "link_open") token.attrSet("href", resolveLink(env.path, token.attrGet("href")));
    }
  });
}

// VitePress sends these functions to the browser as text, so they must not use anything else in this file.
const searchOptions = {
  // Each word also matches as a prefix, so "a" would find nearly every section.
  processTerm: (term) => (/^(an?|and|at|do|how|i|in|is|my|of|on|the|to)$/i.test(term) ? null : term.toLowerCase()),
  // A similar number is another status or port, so 507 must not find 503.
  fuzzy: (term) => (/\d/.test(term) ? false : 0.2),
  // Most readers use Trivet and do not change it.
  boostDocument: (id) => {
    // The table of all packages matches nearly every topic. A boost of 0 hides it.
    if (/\/architecture.*#packages$/.test(id)) return 0;
    return /\/internals\/|\/explanation\/(protocol|damage)/.test(id) ? 0.3 : 1;
  },
};

export default defineConfig({
  title: "Trivet",
  description: "A key-value store that stays correct when a machine fails",
  base: `${process.env.SITE_BASE ?? ""}/`,
  srcExclude: ["README.md"],
  outDir: "target/site",
  cacheDir: "target/cache",
  ignoreDeadLinks: "localhostLinks",
  head: [["link", { rel: "icon", href: mark }]],
  markdown: {
    // These are GitHub's anchors, which DocumentsTest checks.
    anchor: { slugify: (heading) => heading.toLowerCase().replace(/[^\w -]/g, "").replaceAll(" ", "-") },
    // GitHub shows braces as text.
    attrs: { disable: true },
    config: rewriteLinks,
  },
  themeConfig: {
    logo: mark,
    search: { provider: "local", options: { detailedView: true, miniSearch: { searchOptions } } },
    nav: [
      { text: "Tutorial", link: "/tutorial" },
      { text: "Install", link: "/how-to/install" },
      { text: "HTTP API", link: "/reference/http-api" },
    ],
    socialLinks: [{ icon: "github", link: repository }],
    sidebar: sidebar(),
    editLink: { pattern: `${repository}/edit/main/docs/:path` },
    footer: { message: "Trivet is under the Apache License 2.0." },
  },
});
