// Formats the size of a value for display.

export function formatSize(bytes) {
  return bytes === 1 ? "1 byte" : `${bytes} bytes`;
}
