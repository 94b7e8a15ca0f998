// Switches between the views according to the URL fragment.

const VIEWS = ["cluster", "keys", "locks", "status"];

export function views(onShow) {
  let shown;

  /** Any other fragment, such as the skip link's, is an anchor within the current view. */
  function apply() {
    const [wanted] = location.hash.slice(1).split("/");
    const view = VIEWS.includes(wanted) ? wanted : shown ?? "cluster";
    if (view === shown) {
      return;
    }
    shown = view;
    for (const each of VIEWS) {
      document.getElementById(`view-${each}`).hidden = each !== view;
      const link = document.querySelector(`nav a[href="#${each}"]`);
      each === view ? link.setAttribute("aria-current", "page") : link.removeAttribute("aria-current");
    }
    document.title = view === "cluster" ? "Trivet" : `${view[0].toUpperCase()}${view.slice(1)} · Trivet`;
    scrollTo(0, 0);
    onShow(view);
  }

  addEventListener("hashchange", apply);
  apply();
}
