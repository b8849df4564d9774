/** Keeps lists calm while the node's answers change. */
import { useEffect, useRef, useState } from "preact/hooks";
import { useLive, type Known } from "../../api/live";
import { pathOf, type Fields } from "../../api/node";

/** `question` is the one that `answer` belongs to. */
export type Followed<T> = Known<T> & { question: string };

/** Like `useLive`, but shows the earlier answer until the one to a new question is there. */
export function useFollowed<T>(path: string, fields: Fields): Followed<T> {
  const question = pathOf(path, fields);
  const known = useLive<T>(question);
  const last = useRef<{ answer?: T; question: string }>({ question });
  if (known.answer !== undefined) last.current = { answer: known.answer, question };
  return { ...last.current, refusal: known.refusal };
}

/** Keeps the places of rows until the question changes, so that nothing moves under the pointer. */
export function useCalmRows<Row>(
  rows: readonly Row[],
  keyOf: (row: Row) => string,
  question: string,
): Row[] {
  const places = useRef<{ question: string; keys: string[] }>({ question: "", keys: [] });
  const byKey = new Map(rows.map(x => [keyOf(x), x]));
  const known = places.current.question === question ? places.current.keys : [];
  const keys = [...new Set([...known.filter(x => byKey.has(x)), ...byKey.keys()])];
  places.current = { question, keys };
  return keys.map(x => byKey.get(x)!);
}

/** The value after it has stayed the same for a moment, as after the last letter of a word. */
export function useSettled<T>(value: T, ms = 250): T {
  const [settled, set] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => set(value), ms);
    return () => clearTimeout(timer);
  }, [value, ms]);
  return settled;
}
