// Switches between the light and the dark theme. The default follows the system.

const THEME_STORAGE_KEY = "trivet-theme";
const dark = matchMedia("(prefers-color-scheme: dark)");

export function theme(store, button) {
  function current() {
    return localStorage.getItem(THEME_STORAGE_KEY) ?? (dark.matches ? "dark" : "light");
  }

  function apply() {
    const stored = localStorage.getItem(THEME_STORAGE_KEY);
    if (stored === null) {
      delete document.documentElement.dataset.theme;
    } else {
      document.documentElement.dataset.theme = stored;
    }
    store.set("theme", current());
    const other = current() === "dark" ? "light" : "dark";
    button.textContent = other === "dark" ? "Dark" : "Light";
    button.setAttribute("aria-label", `Use the ${other} theme`);
  }

  button.addEventListener("click", () => {
    localStorage.setItem(THEME_STORAGE_KEY, current() === "dark" ? "light" : "dark");
    apply();
  });
  dark.addEventListener("change", apply);
  apply();
}
