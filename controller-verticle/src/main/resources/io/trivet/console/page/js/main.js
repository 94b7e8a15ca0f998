// The entry point: connects the panels to the store and to their elements.

import { activity } from "./activity.js";
import { charts } from "./charts.js";
import { doctor } from "./doctor.js";
import { subscribeToUpdates } from "./live-updates.js";
import { headline, connectionIndicator } from "./headline.js";
import { heaviest } from "./heaviest.js";
import { keyDetail } from "./key-detail.js";
import { keyList } from "./key-list.js";
import { locks } from "./locks.js";
import { nodeLoad } from "./node-load.js";
import { nodePanel } from "./node-panel.js";
import { rates } from "./request-rates.js";
import { ring } from "./ring.js";
import { sites } from "./sites.js";
import { status } from "./status.js";
import { createStore } from "./store.js";
import { timeline } from "./timeline.js";
import { strip } from "./strip.js";
import { createStripData } from "./strip-data.js";
import { createFaultServer, isDemonstration } from "./fault-server.js";
import { theme } from "./theme.js";
import { tour } from "./tour.js";
import { usage } from "./usage.js";
import { currentUser } from "./user.js";
import { views } from "./views.js";

const byId = (id) => document.getElementById(id);
const store = createStore();
const stripData = createStripData();
const faultServer = createFaultServer(store);

theme(store, byId("theme"));
currentUser(store, byId("user"));
headline(store, byId("banner"), byId("headline"), byId("subline"));
connectionIndicator(store, byId("live"));
sites(store, faultServer, byId("sites"), byId("site-name"));
charts(store, byId("charts"));
nodeLoad(store, byId("node-load"));
heaviest(store, byId("heaviest"), byId("heaviest-order"));
usage(store, byId("usage-form"), byId("usage"));
ring(store, byId("ring"));
nodePanel(store, faultServer, byId("nodes"));
timeline(store, byId("recent-events"), 7);
strip(store, stripData, byId("strip"));
tour(store, stripData, faultServer, byId("tour"), byId("tour-open"));
status(store, byId("status-sub"), byId("workers"), byId("controllers"));
timeline(store, byId("timeline"), 60);
rates(store, byId("rates"), () => !byId("view-status").hidden);

const detail = keyDetail(store, byId("key-detail"), () => list.refresh());
const list = keyList(store, byId("key-list"), (key) => detail.open(key));
const lockList = locks(store, byId("lock-list"), () => !byId("view-locks").hidden);
const checks = doctor(store, byId("doctor"), byId("findings"), byId("doctor-link"));
const figures = activity(store, byId("activity"), byId("activity-note"), byId("timeline"));
const panelsOfView = { cluster: [checks, figures], status: [checks], keys: [list], locks: [lockList] };
views((view) => {
  // Every view shows the links, so that the user can cut a link while editing a key.
  byId(`view-${view}`).querySelector(".lead").after(byId("sites"));
  panelsOfView[view].forEach((panel) => panel.refresh());
});

store.on(["about"], () => {
  document.body.classList.toggle("demonstration", isDemonstration(store));
  byId("nodes-title").textContent = isDemonstration(store) ? "Nodes: try a fault" : "Nodes";
  // A demonstration starts with its ring and its buttons.
  if (isDemonstration(store) && byId("activity").nextElementSibling) {
    byId("view-cluster").append(byId("activity"));
  }
});
subscribeToUpdates(store);
faultServer.start();
