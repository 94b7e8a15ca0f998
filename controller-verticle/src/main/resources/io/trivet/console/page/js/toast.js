// Shows a short message at the bottom of the page for a few seconds.

const VISIBLE_MILLIS = 7000;
let timer;

export function toast(message) {
  const element = document.getElementById("toast");
  element.textContent = message;
  element.hidden = false;
  clearTimeout(timer);
  timer = setTimeout(() => { element.hidden = true; }, VISIBLE_MILLIS);
}
