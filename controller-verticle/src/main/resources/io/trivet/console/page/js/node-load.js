// The table of each node's load. It highlights the figures that explain a slow node, a slow disk or a full disk.

import { colours, distinctNodes, nodeState } from "./cluster.js";
import { h } from "./dom.js";
import { formatBytes, formatMicros, formatNumber } from "./format-number.js";
import { gauge } from "./gauge.js";
import { table } from "./status.js";

const HEADINGS = ["Node", "Requests/s", "99th percentile", "CPU", "Event loop delay", "Commit time", "Heap memory", "Disk"];
const DISK_KINDS = { low: "warn", full: "error", exhausted: "error" };

export function nodeLoad(store, root) {
  function row(node) {
    const { nodes, findings } = store.get("activity");
    const state = nodeState(store, node);
    const name = h("span", { class: "name" }, h("i", { class: `dot c${colours(store).get(node.number)}` }), node.name,
      state.kind !== "ok" && h("span", { class: `pill ${state.kind}` }, state.label));
    const load = nodes.find((each) => each.name === node.name);
    if (load === undefined) {
      return [name, ...HEADINGS.slice(1).map(() => "–")];
    }
    const time = (micros, kind) => h("span",
      { class: findings.some((finding) => finding.node === node.name && finding.kind === kind) && "pill warn" }, formatMicros(micros));
    return [name, formatNumber(load.requests_per_second), formatMicros(load.p99_micros), `${formatNumber(load.cpu_percent)} %`,
      time(load.delay_micros, "slow_node"), time(load.commit_micros, "slow_disk"),
      space(load.heap_used_bytes, load.heap_max_bytes),
      space(load.disk_size_bytes - load.disk_free_bytes, load.disk_size_bytes, DISK_KINDS[node.disk])];
  }

  store.on(["activity", "nodes"], () => store.get("activity") && table(root, HEADINGS, distinctNodes(store).map(row)));
}

function space(used, size, kind) {
  return size ? gauge([formatBytes(used), h("span", { class: "soft" }, ` of ${formatBytes(size)}`)], used, size, kind) : "–";
}
