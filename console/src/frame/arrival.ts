/** What a browser does for an ordinary page: its title, the focus, and the scroll position. */
import type { RefObject } from "preact";
import { useEffect } from "preact/hooks";

interface Entry {
  scrollY?: number;
}

/** A page may have become shorter, so the old position is only tried for a while. */
const restoreMs = 3_000;

/** Browsers limit how often a page may change its history. */
const noteAfterMs = 150;

/** Keeps the position in the browser's history, for the button "Back". */
function noteScrolling(): () => void {
  let timer = 0;
  const f = () => {
    const { hash } = location;
    clearTimeout(timer);
    timer = setTimeout(() => {
      if (location.hash === hash) history.replaceState({ scrollY } satisfies Entry, "");
    }, noteAfterMs);
  };
  addEventListener("scroll", f, { passive: true });
  return () => removeEventListener("scroll", f);
}

/** The content of a page arrives in steps, so this follows its changes. */
export function useArrival(main: RefObject<HTMLElement | null>, address: string): void {
  useEffect(() => {
    history.scrollRestoration = "manual";
    return noteScrolling();
  }, []);
  useEffect(() => {
    const wanted = (history.state as Entry | null)?.scrollY ?? 0;
    const end = Date.now() + restoreMs;
    let isScrolled = false;
    let focused: HTMLElement | undefined;
    const update = () => {
      if (!isScrolled) scrollTo(0, wanted);
      isScrolled ||= Math.abs(scrollY - wanted) < 1 || Date.now() > end;
      const title = main.current?.querySelector<HTMLElement>("h1");
      document.title = title?.textContent ? `${title.textContent} – nacre` : "nacre";
      const isTyping = document.activeElement?.matches("input, textarea, dialog *, .cm-host");
      const isLost = !focused || (!focused.isConnected && document.activeElement === document.body);
      if (!title || !isLost) return;
      focused = title;
      if (!isTyping) title.focus({ preventScroll: true });
    };
    const observer = new MutationObserver(update);
    observer.observe(main.current!, { childList: true, subtree: true });
    update();
    return () => observer.disconnect();
  }, [address]);
}
