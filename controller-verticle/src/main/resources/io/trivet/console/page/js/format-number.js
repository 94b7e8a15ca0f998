// Formats measurements for display. A measurement that is missing becomes a dash.

const MISSING = "–";
const BYTE_UNITS = ["B", "KiB", "MiB", "GiB", "TiB"];

export function formatNumber(number) {
  return number?.toLocaleString("en", { maximumFractionDigits: number < 1 ? 2 : number < 100 ? 1 : 0 }) ?? MISSING;
}

export function formatMicros(micros) {
  if (!Number.isFinite(micros)) {
    return MISSING;
  }
  return micros < 1e6 ? `${formatNumber(micros / 1e3)} ms` : `${formatNumber(micros / 1e6)} s`;
}

export function formatBytes(bytes) {
  const power = Math.max(0, BYTE_UNITS.findLastIndex((unit, index) => bytes >= 1024 ** index));
  return `${formatNumber(bytes / 1024 ** power)} ${BYTE_UNITS[power]}`;
}

export function formatShare(part, whole) {
  return `${Math.round(100 * part / (whole || 1))} %`;
}
