// The steps of the guided tour: their texts, their actions, and the checks that complete them.

import { processState, partitions, workers } from "./cluster.js";

const GREEN_SECONDS = 6;

/** The workers that the tour may pause or kill: those that lead partitions. */
function candidates(store) {
  return workers(store).filter((worker) => worker.health === "up" && worker.leader_count > 0).map((worker) => worker.name);
}

/** The tour needs one worker to pause and another to kill. */
export function isReady(store) {
  return candidates(store).length > 1;
}

function number(store, name) {
  return workers(store).find((worker) => worker.name === name)?.number;
}

function leads(store, name) {
  return partitions(store).filter((partition) => partition.leader === number(store, name)).length;
}

function preferredCount(store, name) {
  return partitions(store).filter((partition) => partition.preferredLeader === number(store, name)).length;
}

function isDown(store, name) {
  const worker = workers(store).find((each) => each.name === name);
  return ["paused", "ended"].includes(processState(store, name)) || worker?.health !== "up";
}

/** A step's `checks` returns pairs of a description and whether it holds now. */
export function steps(store, data) {
  const names = candidates(store);
  const paused = names[1];
  const killed = names.filter((name) => name !== paused).at(-1);
  const allGreen = () => {
    const sum = data.sum(GREEN_SECONDS);
    return sum.g > 0 && sum.r + sum.w === 0;
  };
  /** Like `allGreen`, but counts only the seconds after a fault. */
  const greenSince = () => {
    let since;
    return (happened) => {
      since = happened ? since ?? data.last().n : undefined;
      return happened && data.last().n - since >= GREEN_SECONDS && allGreen();
    };
  };
  const afterThePause = greenSince();
  const afterTheKill = greenSince();
  return [
    {
      title: "Every key lives on three workers",
      text: "The ring shows all keys, split into partitions. Each wedge has one cell for each of its three replicas. The outer cell "
        + "is the leader, which serves the partition. Colours identify the workers. Any two replicas keep a partition available.",
      checks: () => [["Each partition has a leader", partitions(store).length > 0
        && partitions(store).every((partition) => partition.leader >= 0)]],
    },
    {
      title: "Test clients are running",
      text: "While this page is open, one client per node writes numbers and reads them back. The strip has a row for each client "
        + "and a cell for each second. Green means served. The clients also detect stale reads and lost writes.",
      checks: () => [["All clients are served", allGreen()]],
    },
    {
      title: `Freeze ${paused}`,
      text: `A frozen process is worse than a dead one: its connections stay open, but it never answers. Pause ${paused} `
        + "and watch the ring and the strip.",
      action: { action: "pause", name: paused, text: `Pause ${paused}`, label: "pausing" },
      checks: () => [
        [`${paused} is frozen`, isDown(store, paused)],
        ["Its partitions have new leaders", isDown(store, paused) && leads(store, paused) === 0
          && partitions(store).every((partition) => partition.leader >= 0)],
        ["All clients are still served a few seconds later", afterThePause(isDown(store, paused))],
      ],
    },
    {
      title: `Resume ${paused}`,
      text: `${paused} resumes as an outdated leader, so the other replicas reject its writes. It catches up and gets `
        + "its partitions back. After a long pause this takes a few seconds, because its replicas have moved to other workers.",
      action: { action: "unpause", name: paused, text: `Resume ${paused}`, label: "resuming" },
      checks: () => [
        [`${paused} answers`, !isDown(store, paused)],
        ["It leads its partitions again", !isDown(store, paused) && preferredCount(store, paused) > 0
          && leads(store, paused) >= preferredCount(store, paused)],
      ],
    },
    {
      title: `Kill ${killed}`,
      text: "Now a worker crashes without warning. After a few seconds the other workers rebuild its "
        + "replicas. The number in the middle of the ring counts down.",
      action: { action: "kill", name: killed, text: `Kill ${killed}`, label: "being killed" },
      checks: () => [
        [`${killed} is gone`, isDown(store, killed)],
        ["All clients are still served a few seconds later", afterTheKill(isDown(store, killed))],
        ["Every partition has all its replicas again", isDown(store, killed) && partitions(store).length > 0
          && partitions(store).every((partition) => !partition.voters.includes(number(store, killed)))],
      ],
    },
    {
      title: `Start ${killed} again`,
      text: "The other workers confirm that its database was not rolled back, and it gets partitions again. This ends the tour. "
        + "Try any fault, or two at once. A request may then fail, but it never gets a wrong answer.",
      action: { action: "start", name: killed, text: `Start ${killed}`, label: "starting" },
      checks: () => [
        [`${killed} serves again`, !isDown(store, killed)],
        ["It leads partitions again", leads(store, killed) > 0],
      ],
    },
  ];
}
