/** The node sends totals, so rates need two answers. */
import { useRef } from "preact/hooks";
import { number } from "../../words/language";

/** The answer before this one. The node repeats an answer when other parts of the page appear. */
export function usePrevious<T extends { at: number }>(answer: T | undefined): T | undefined {
  const known = useRef<{ before?: T; now?: T }>({});
  if (answer?.at !== known.current.now?.at)
    known.current = { before: known.current.now, now: answer };
  return known.current.before;
}

/** Small rates would otherwise look like none. */
export const rate = (x: number): string => number(x, x > 0 && x < 10 ? 1 : 0);
