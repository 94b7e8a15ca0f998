// Derives what the page shows from the controller's view of the cluster and the fault server's process states.

/** Maps each worker's number to a colour index. */
export function colours(store) {
  const byNumber = new Map();
  workers(store).map((worker) => worker.number).filter((number) => number !== undefined)
    .sort((a, b) => a - b).forEach((number, index) => byNumber.set(number, index % 8));
  return byNumber;
}

export function nodes(store) {
  return store.get("nodes", []);
}

/** Two workers share a name while one replaces the other. The worker that is up wins. */
export function distinctNodes(store) {
  const byName = new Map();
  for (const node of nodes(store)) {
    if (node.health === "up" || byName.get(node.name)?.health !== "up") {
      byName.set(node.name, node);
    }
  }
  return [...byName.values()];
}

export function workers(store) {
  return nodes(store).filter((node) => node.role === "worker");
}

export function nameOf(store, number) {
  return workers(store).find((worker) => worker.number === number)?.name ?? `worker ${number}`;
}

/** The state that the fault server reports: "running", "paused" or "ended". Undefined if unknown. */
export function processState(store, name) {
  return store.get("processes", []).find((process) => process.name === name)?.state;
}

/** The label and severity of a node's state. */
export function nodeState(store, node) {
  const process = processState(store, node.name);
  if (store.get("busy", new Map()).has(node.name)) {
    return { label: store.get("busy").get(node.name), kind: "warn" };
  }
  if (process === "paused") {
    return { label: "paused", kind: "error" };
  }
  if (process === "ended") {
    return { label: "not running", kind: "error" };
  }
  if (node.health !== "up") {
    return { label: process === "running" ? "rejoining" : "unresponsive", kind: process === "running" ? "warn" : "error" };
  }
  if (node.state === "no_database") {
    return { label: "no database", kind: "error", sentence: `the database of ${node.name} does not answer` };
  }
  if (node.role === "worker" && node.state !== "serving") {
    return { label: node.state === "left" ? "stopping" : node.state, kind: "warn" };
  }
  if (node.membership === "draining") {
    return replicaCount(store, node.number) > 0 ? { label: "draining", kind: "warn" } : { label: "drained", kind: "warn" };
  }
  if (node.disk) {
    return { label: `disk ${node.disk}`, kind: "warn" };
  }
  return { label: "serving", kind: "ok" };
}

/** Counts a worker's replicas, including joining replicas. */
export function replicaCount(store, number) {
  return partitions(store).filter(({ voters, next }) => voters.includes(number) || next.includes(number)).length;
}

/** The name of a worker's PostgreSQL. */
export function databaseOf(worker) {
  return worker.replace(/^w/, "pg");
}

/** Counts the partitions without a quorum. The page may know of a fault before the cluster detects it. */
export function unavailableCount(store) {
  const up = liveWorkers(store);
  const observed = partitions(store)
    .filter(({ voters }) => voters.filter((voter) => up.has(voter)).length <= voters.length / 2).length;
  return Math.max(observed, store.get("cluster")?.unavailable ?? 0);
}

/** The numbers of the workers that can serve their replicas, as far as the page knows. */
export function liveWorkers(store) {
  return new Set(workers(store)
    .filter((worker) => worker.health !== "down" && worker.database !== undefined)
    .filter((worker) => [worker.name, databaseOf(worker.name)].every((process) => !["paused", "ended"].includes(processState(store, process))))
    .filter((worker) => ["ok", "unknown"].includes(worker.database))
    .map((worker) => worker.number));
}

/** Expands the controller's compact arrays into objects. */
export function partitions(store) {
  return store.get("partitions", []).map(([leader, preferredLeader, voters, next], number) =>
    ({ number, leader, preferredLeader, voters, next: next ?? [] }));
}

export function count(number, one, many) {
  return number === 1 ? `one ${one}` : `${number} ${many}`;
}
