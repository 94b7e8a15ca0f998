// Draws the ring: one wedge for each partition, with one cell for each replica. The outermost cell is the leader.

import { colours, nodeState, liveWorkers, nameOf, nodes, partitions, unavailableCount, workers } from "./cluster.js";
import { h, s, setText, show } from "./dom.js";
import { layout, point, wedge } from "./ring-layout.js";
import { traffic } from "./traffic.js";

const BANDS = [[184, 222], [159, 180], [135, 155]];
const JOINING = [120, 131];
const CHIP = { width: 112, height: 50, radius: 232 };
// A chip is a worker's label next to the ring. More chips than this would overlap.
const MAX_CHIPS = 14;
const HALF_WIDTH = 312;
const HALF_HEIGHT = 284;
// With more partitions, the cells are too narrow for outlines.
const MAX_OUTLINED_PARTITIONS = 256;

export function ring(store, root) {
  const cells = s("g");
  const chips = s("g");
  const arrows = s("g", { "aria-hidden": "true" });
  const big = s("text", { class: "center big", y: "-4" });
  const lines = [0, 1].map((line) => s("text", { class: "center text", y: String(26 + 24 * line) }));
  const controllerChips = s("g");
  const picture = s("svg", { class: "ring", viewBox: `${-HALF_WIDTH} ${-HALF_HEIGHT} ${2 * HALF_WIDTH} ${2 * HALF_HEIGHT}`, role: "img" },
    cells, arrows, chips, controllerChips, big, lines);
  const moves = h("div", { class: "moves" });
  const drawn = new Map();
  let shape = "";
  let places = { places: new Map(), chips: new Map() };
  show(root, picture, moves, legend());
  traffic(store, arrows, positionOf, (partition) => places.places.get(partition));

  function positionOf(name) {
    const worker = workers(store).find((each) => each.name === name);
    return worker ? chipAt(places.chips.get(worker.number) ?? 0) : [0, 82];
  }

  function draw() {
    const all = partitions(store);
    const numbers = workerNumbers(store);
    places = layout(all, numbers);
    const signature = JSON.stringify([numbers, all.map((partition) => [partition.preferredLeader, partition.next.length])]);
    if (signature !== shape) {
      shape = signature;
      cells.replaceChildren();
      cells.setAttribute("class", all.length > MAX_OUTLINED_PARTITIONS ? "narrow" : "");
      drawn.clear();
    }
    const colour = colours(store);
    const up = liveWorkers(store);
    for (const partition of all) {
      paintPartition(partition, colour, up);
    }
    drawChips(numbers, colour);
    drawCenter(all, up);
    drawMoves(all, colour);
  }

  function cell(key, band, place) {
    if (!drawn.has(key)) {
      const path = s("path", { d: wedge(...band, place.from, place.to) });
      drawn.set(key, path);
      cells.append(path);
    }
    return drawn.get(key);
  }

  function paintPartition(partition, colour, up) {
    const place = places.places.get(partition.number);
    if (place === undefined) {
      return;
    }
    const led = partition.voters.includes(partition.leader) && up.has(partition.leader);
    const rest = partition.voters.filter((voter) => !led || voter !== partition.leader);
    const order = led ? [partition.leader, ...rest] : [undefined, ...rest.slice(1), rest[0]];
    order.slice(0, 3).forEach((worker, index) => {
      const path = cell(`${partition.number}/${index}`, BANDS[index], place);
      const kind = worker === undefined ? "cell leaderless"
        : `cell ${index > 0 ? "follower " : ""}${up.has(worker) ? `f${colour.get(worker)}` : "away"}`;
      if (path.getAttribute("class") !== kind) {
        path.setAttribute("class", kind);
      }
    });
    partition.next.filter((worker) => !partition.voters.includes(worker)).slice(0, 1).forEach((worker) => {
      cell(`${partition.number}/next`, JOINING, place).setAttribute("class", `cell joining f${colour.get(worker)}`);
    });
  }

  function drawChips(numbers, colour) {
    show(chips, numbers.length <= MAX_CHIPS && numbers.map((number) => {
      const name = nameOf(store, number);
      const node = workers(store).find((each) => each.number === number);
      const state = node ? nodeState(store, node) : { label: "gone", kind: "error" };
      const [x, y] = chipAt(places.chips.get(number));
      return s("g", { class: `chip ${state.kind === "error" ? "gone" : ""}`, transform: `translate(${x.toFixed(1)} ${y.toFixed(1)})` },
        s("rect", { x: -CHIP.width / 2, y: -CHIP.height / 2, width: CHIP.width, height: CHIP.height, rx: 12, class: `s${colour.get(number)}` }),
        s("text", { y: "-3" }, name), s("text", { y: "16", class: "state" }, state.label));
    }));
    const controllers = nodes(store).filter((node) => node.role === "controller");
    show(controllerChips, controllers.map((node, index) => {
      const x = (index - (controllers.length - 1) / 2) * 62;
      return s("g", { class: `controller-chip ${nodeState(store, node).kind === "error" ? "gone" : ""}`, transform: `translate(${x} 82)` },
        s("rect", { x: "-26", y: "-15", width: "52", height: "30", rx: "15" }), s("text", { y: "6" }, shortName(node.name)));
    }));
  }

  function drawCenter(all, up) {
    const replicas = store.get("cluster")?.replicas ?? 3;
    const withFailedWorker = all.filter((partition) => partition.voters.filter((voter) => up.has(voter)).length < replicas).length;
    // The server counts a failed worker later, but it also counts exhausted workers.
    const underReplicated = Math.max(withFailedWorker, store.get("cluster")?.under_replicated ?? 0);
    const unavailable = unavailableCount(store);
    big.setAttribute("class", `center big ${unavailable > 0 ? "error" : ""}`);
    const [number, first, second] = unavailable > 0 ? [unavailable, "partitions", "cannot be served"]
      : underReplicated > 0 ? [underReplicated, "partitions with", `fewer than ${replicas} replicas`]
        : [all.length, "partitions with", `all ${replicas} replicas`];
    setText(big, all.length === 0 ? "" : String(number));
    setText(lines[0], all.length === 0 ? "" : first);
    setText(lines[1], all.length === 0 ? "" : second);
    picture.setAttribute("aria-label", `${number} ${first} ${second}. ` + workers(store)
      .map((worker) => `${worker.name} leads ${worker.leader_count ?? 0}, ${nodeState(store, worker).label}`).join("; "));
  }

  function drawMoves(all, colour) {
    const routes = new Map();
    for (const partition of all.filter((each) => each.next.length > 0)) {
      const from = partition.voters.filter((voter) => !partition.next.includes(voter));
      const to = partition.next.filter((voter) => !partition.voters.includes(voter));
      to.forEach((worker, index) => {
        const route = `${from[index] ?? from[0] ?? ""}>${worker}`;
        routes.set(route, (routes.get(route) ?? 0) + 1);
      });
    }
    show(moves, [...routes].map(([route, number]) => {
      const [from, to] = route.split(">");
      return h("span", { class: "move" },
        from !== "" && [h("i", { class: `dot c${colour.get(Number(from))}` }), nameOf(store, Number(from)), " → "],
        h("i", { class: `dot c${colour.get(Number(to))}` }), nameOf(store, Number(to)),
        h("span", { class: "soft" }, number === 1 ? "one partition" : `${number} partitions`));
    }));
  }

  store.on(["partitions", "nodes", "cluster", "processes", "busy"], draw);
}

/**
 * All workers in the cluster map, even those without replicas. A replacement briefly shows its predecessor's number.
 */
function workerNumbers(store) {
  const numbers = workers(store).map((worker) => worker.number).filter((number) => number !== undefined);
  return [...new Set(numbers)].sort((a, b) => a - b);
}

/** Only four characters fit. Kubernetes pod names differ at the end, so controller-7d9f-x2x4z becomes 2x4z. */
function shortName(name) {
  return name.split("-").at(-1).slice(-4);
}

/** The centre of a worker's chip, placed so that the chip clears the ring at any angle. */
function chipAt(degrees) {
  const [x, y] = point(1, degrees);
  return point(CHIP.radius + (Math.abs(x) * CHIP.width + Math.abs(y) * CHIP.height) / 2.3, degrees);
}

function legend() {
  return h("p", { class: "ring-legend" }, "Wedge: a partition. Outer cell: its leader. Inner cells: its other replicas. "
    + "Hollow: worker down or no leader yet. Arrows: sampled requests.");
}
