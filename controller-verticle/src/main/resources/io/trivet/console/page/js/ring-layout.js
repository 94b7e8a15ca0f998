// The geometry of the ring. Partitions are grouped by their preferred leader.

// Gaps and empty groups each take at most MAX_SPACING_DEGREES in total, so partitions always get half of the ring.
const GAP_DEGREES = 3;
const EMPTY_GROUP_DEGREES = 9;
const MAX_SPACING_DEGREES = 90;

/** Angles in degrees, 0 at the top, clockwise. */
export function layout(partitions, numbers) {
  const groups = numbers.map((number) => ({
    number,
    members: partitions.filter((partition) => partition.preferredLeader === number),
  }));
  const gap = Math.min(GAP_DEGREES, MAX_SPACING_DEGREES / groups.length);
  const emptyWidth = Math.min(EMPTY_GROUP_DEGREES, MAX_SPACING_DEGREES / groups.length);
  const empty = groups.filter((group) => group.members.length === 0).length;
  const room = 360 - gap * groups.length - emptyWidth * empty;
  const wedgeWidth = room / Math.max(1, partitions.length);
  const places = new Map();
  const chips = new Map();
  let angle = gap / 2;
  for (const group of groups) {
    const begin = angle;
    for (const partition of group.members) {
      places.set(partition.number, { from: angle, to: angle + wedgeWidth });
      angle += wedgeWidth;
    }
    angle += group.members.length === 0 ? emptyWidth : 0;
    chips.set(group.number, (begin + angle) / 2);
    angle += gap;
  }
  return { places, chips };
}

export function point(radius, degrees) {
  const radians = ((degrees - 90) * Math.PI) / 180;
  return [radius * Math.cos(radians), radius * Math.sin(radians)];
}

/** The SVG path of a cell between two radii and two angles. */
export function wedge(inner, outer, from, to) {
  const at = (radius, degrees) => point(radius, degrees).map((n) => n.toFixed(2)).join(" ");
  const large = to - from > 180 ? 1 : 0;
  return `M${at(outer, from)}A${outer} ${outer} 0 ${large} 1 ${at(outer, to)}`
    + `L${at(inner, to)}A${inner} ${inner} 0 ${large} 0 ${at(inner, from)}Z`;
}
