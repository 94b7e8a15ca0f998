// Animates sampled requests as arrows, from the node that received the request to the key's partition.

import { s } from "./dom.js";
import { point } from "./ring-layout.js";

const MAX_ARROWS = 16;
const FLIGHT_MILLIS = 650;
const EDGE = 225;
const EDGE_INSIDE = 132;
const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

export function traffic(store, layer, positionOf, placeOf) {
  function fly([gateway, partition, kind]) {
    const place = placeOf(partition);
    if (place === undefined || layer.childElementCount >= MAX_ARROWS) {
      return;
    }
    const [x, y] = positionOf(gateway);
    const inside = Math.hypot(x, y) < EDGE_INSIDE;
    const [u, v] = point(inside ? EDGE_INSIDE : EDGE, (place.from + place.to) / 2);
    const angle = Math.atan2(v - y, u - x);
    const arrow = s("path", { class: `arrow ${kind}`, d: "M-7 -5 0 0 -7 5" });
    layer.append(arrow);
    arrow.animate([
      { transform: `translate(${x}px, ${y}px) rotate(${angle}rad)`, opacity: 0 },
      { opacity: 0.75, offset: 0.2 },
      { transform: `translate(${u}px, ${v}px) rotate(${angle}rad)`, opacity: 0.75 },
    ], { duration: FLIGHT_MILLIS, easing: "ease-in-out" }).onfinish = () => arrow.remove();
  }

  store.on(["traffic"], () => {
    if (!reducedMotion.matches && !document.hidden && layer.checkVisibility()) {
      store.get("traffic").forEach((request, index) => setTimeout(fly, index * 40, request));
    }
  });
}
