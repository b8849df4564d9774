/** Lets a dialog go on after a conflict, with what the user has typed on top of the new version. */
import { useState } from "preact/hooks";
import { t } from "../words/language";

/** What a user can see of a record, by label. */
export type Facts = [label: string, value: string][];

/** Reads the new version. Returns the facts before and now, or nothing if the record is gone. */
export type Rebase = () => Promise<[Facts, Facts] | undefined>;

/** The version that a dialog replaces, and the `rebase` for its `Ask`. */
export function useBase<T>(
  first: T,
  read: (old: T) => Promise<T | undefined>,
  factsOf: (x: T) => Facts,
): [T, Rebase] {
  const [base, set] = useState(first);
  const rebase: Rebase = async () => {
    const now = await read(base);
    if (now === undefined) return undefined;
    set(now);
    return [factsOf(base), factsOf(now)];
  };
  return [base, rebase];
}

const isSame = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);

/** The items of `list` that `other` lacks. */
export const without = <T,>(list: readonly T[], other: readonly T[]): T[] =>
  list.filter(x => !other.some(y => isSame(x, y)));

/** Makes the change from `from` to `typed` in `now`: in objects by key, and in lists by item. */
export function merged<T>(from: T, typed: T, now: T): T {
  if (isSame(from, typed)) return now;
  if ([from, typed, now].every(x => Array.isArray(x))) {
    const [a, b, c] = [from, typed, now] as [unknown[], unknown[], unknown[]];
    return [...without(c, without(a, b)), ...without(without(b, a), c)] as T;
  }
  if (![from, typed, now].every(x => x instanceof Object)) return typed;
  const [a, b, c] = [from, typed, now].map(x => new Map(Object.entries(x as object)));
  const keys = [...new Set([...c!.keys(), ...b!.keys()])];
  const all = keys.map(key => [key, merged<unknown>(a!.get(key), b!.get(key), c!.get(key))]);
  return Object.fromEntries(all.filter(([, x]) => x !== undefined)) as T;
}

/** The state of a field. When `stored` changes, only the user's own changes stay. */
export function useTyped<T>(stored: T, merge = merged<T>): [T, (x: T) => void] {
  const [{ from, typed }, set] = useState({ from: stored, typed: stored });
  const value = isSame(from, stored) ? typed : merge(from, typed, stored);
  return [value, x => set({ from: stored, typed: x })];
}

/** The lines of `text` that `other` lacks. */
const linesOnlyIn = (text = "", other = "") =>
  without(text.split("\n"), other.split("\n")).join("\n") || t("none");

/** What somebody else has changed. */
export function Differences({ of: facts }: { of: [Facts, Facts] }) {
  const [before, now] = [new Map(facts[0]), new Map(facts[1])];
  const labels = [...new Set([...before.keys(), ...now.keys()])];
  return (
    <dl class="effect facts differences">
      {labels
        .filter(x => (before.get(x) ?? "") !== (now.get(x) ?? ""))
        .map(x => [
          <dt>{x}</dt>,
          <dd>
            <del>{linesOnlyIn(before.get(x), now.get(x))}</del> →{" "}
            <ins>{linesOnlyIn(now.get(x), before.get(x))}</ins>
          </dd>,
        ])}
    </dl>
  );
}
