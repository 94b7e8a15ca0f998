// Compares two texts line by line.

/** Returns the lines that differ. At a difference, it skips lines on the side that reaches a common line sooner. */
export function lineDifference(before, after) {
  const older = [...before];
  const newer = [...after];
  const changes = [];
  while (older.length + newer.length > 0) {
    const added = newer.indexOf(older[0]);
    const removed = older.indexOf(newer[0]);
    if (added === 0) {
      older.shift();
      newer.shift();
    } else if (older.length > 0 && (added < 0 || (removed > 0 && removed <= added))) {
      changes.push({ isAdded: false, line: older.shift() });
    } else {
      changes.push({ isAdded: true, line: newer.shift() });
    }
  }
  return changes;
}
