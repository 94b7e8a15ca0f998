// Formats timestamps for display.

const TIME = { hour: "2-digit", minute: "2-digit", second: "2-digit", hourCycle: "h23" };
const DATE = { day: "2-digit", month: "2-digit", year: "2-digit" };

/** Includes the date, unless it is today. */
export function formatTime(at) {
  const date = new Date(at);
  const isToday = date.toDateString() === new Date().toDateString();
  return date.toLocaleString([], isToday ? TIME : { ...DATE, ...TIME });
}

export function formatMinute(at) {
  return new Date(at).toLocaleTimeString([], { ...TIME, second: undefined });
}
