// The data behind the availability strip: one letter for each client and second. strip.js explains the letters.

const MAX_SECONDS = 240;

export function createStripData() {
  const rows = new Map();
  let last = { n: 0, at: 0 };

  function put(client, n, cell) {
    if (!rows.has(client)) {
      rows.set(client, { cells: new Map(), stats: {} });
    }
    const cells = rows.get(client).cells;
    cells.set(n, cell);
    cells.delete(n - MAX_SECONDS);
  }

  return {
    rows,
    last: () => last,
    /** Replaces all data with the controller's history. */
    history({ n, at, rows: received }) {
      rows.clear();
      received.forEach(({ client, cells }) => [...cells].forEach((cell, i) => put(client, n - cells.length + 1 + i, cell)));
      last = { n, at };
    },
    second({ n, at, clients }) {
      for (const [client, { cell, ...stats }] of Object.entries(clients)) {
        put(client, n, cell);
        rows.get(client).stats = stats;
      }
      [...rows.keys()].filter((client) => !(client in clients)).forEach((client) => rows.delete(client));
      last = { n, at };
    },
    cell: (client, n) => rows.get(client)?.cells.get(n) ?? "n",
    /** Counts the cells of each kind in the last seconds, over all clients. */
    sum(seconds) {
      const sum = { g: 0, a: 0, r: 0, w: 0 };
      for (const { cells } of rows.values()) {
        for (let n = last.n - seconds + 1; n <= last.n; n++) {
          const cell = cells.get(n);
          if (cell in sum) {
            sum[cell]++;
          }
        }
      }
      return sum;
    },
  };
}
