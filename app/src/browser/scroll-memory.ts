import { useLayoutEffect } from "preact/hooks";

interface Remembered {
  readonly scrolled?: number;
}

/** What readers do when they no longer wait to be brought anywhere. */
const TOUCHES = ["wheel", "pointerdown", "keydown"] as const;
/** Milliseconds after which a page that is shorter now stays where it is. */
const PATIENCE_MS = 5_000;
let isFirst = true;

const path = (): string | undefined => location.hash.split("?")[0];

/**
 * A page begins at its top. Whoever comes back to it by the browser's way back finds it where it was left, once it is long
 * enough again: browsers do that themselves only where a page has its whole length at once.
 */
export function useScrollMemory(): void {
  useLayoutEffect(() => {
    const { scrolled = 0 } = (history.state ?? {}) as Remembered;
    const over = new AbortController();
    const { signal } = over;
    const own = path();
    const keep = (): void => {
      // Scrolling may end when the browser is at another page already, before that is shown.
      if (path() === own) history.replaceState({ ...history.state, scrolled: scrollY }, "");
    };
    const arrive = (): void => {
      growing.disconnect();
      addEventListener("scrollend", keep, { signal });
    };
    const growing = new ResizeObserver(() => {
      scrollTo(0, scrolled);
      if (Math.abs(scrollY - scrolled) <= 1) arrive();
    });
    scrollTo(0, scrolled);
    growing.observe(document.body);
    const patience = setTimeout(arrive, PATIENCE_MS);
    for (const touch of TOUCHES) addEventListener(touch, arrive, { once: true, signal });
    // Whoever reads by ear goes on with the page, not with the link that led to it.
    if (!isFirst) document.getElementById("main")?.focus({ preventScroll: true });
    isFirst = false;
    return () => {
      clearTimeout(patience);
      growing.disconnect();
      over.abort();
    };
  }, []);
}
