// Lets the user read a key from the cluster or from a single worker.

import { workers } from "./cluster.js";
import { h, show } from "./dom.js";

const LATEST_OPTION = h("option", { value: "" }, "the latest value");

/** The options follow the list of workers. The selection stays as long as its worker exists. */
export function keySource(store) {
  const select = h("select", { id: "from" });
  let shown;

  function draw() {
    const names = workers(store).map((worker) => worker.name);
    if (names.join() !== shown) {
      shown = names.join();
      const chosen = select.value;
      show(select, LATEST_OPTION.cloneNode(true), names.map((name) => h("option", { value: name }, `the value on ${name}, possibly stale`)));
      select.value = names.includes(chosen) ? chosen : "";
    }
  }

  draw();
  return {
    select,
    /** The query string that reads from the selected source. */
    query: () => (select.value === "" ? "" : `?consistency=local&worker=${encodeURIComponent(select.value)}`),
    stop: store.on(["nodes"], draw),
  };
}
