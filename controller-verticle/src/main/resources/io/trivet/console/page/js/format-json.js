// Indents JSON for display. It changes only white space, because JSON.stringify would round large numbers.

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{[]\s*[}\]]|[{}[\],:]|\s+/gs;
// These limits keep a huge or deeply nested value from freezing the page.
const MAX_CHARACTERS = 256 * 1024;
const MAX_INDENT = 20;

/** Returns undefined unless the text is a JSON object or array. */
export function formatJson(text) {
  if (text.length > MAX_CHARACTERS || !/^\s*[{[]/.test(text)) {
    return undefined;
  }
  try {
    JSON.parse(text);
  } catch {
    return undefined;
  }
  let depth = 0;
  const newLine = (level) => `\n${"  ".repeat(Math.min(level, MAX_INDENT))}`;
  return text.replace(TOKEN, (token) => {
    switch (token) {
      case "{": case "[": return token + newLine(++depth);
      case "}": case "]": return newLine(--depth) + token;
      case ",": return token + newLine(depth);
      case ":": return ": ";
      default: return token.trim();
    }
  });
}
