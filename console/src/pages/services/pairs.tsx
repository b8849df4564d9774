/** Rows of keys and values, for metadata. */
import { useState } from "preact/hooks";
import { Button } from "../../parts/basics";
import { merged, useTyped } from "../../parts/rebase";
import { t } from "../../words/language";
import type { Metadata } from "./answers";

export type Pair = readonly [key: string, value: string];

export const pairsOf = (x: Metadata): Pair[] => Object.entries(x);

/** Rows without a key are left out. */
export const metadataOf = (pairs: readonly Pair[]): Metadata =>
  Object.fromEntries<string>(
    pairs.map(([key, value]): Pair => [key.trim(), value]).filter(([key]) => key),
  );

/** The state of the rows. They are merged by their keys. */
export const usePairs = (stored: Pair[]) =>
  useTyped(stored, (from, typed, now) =>
    pairsOf(merged(metadataOf(from), metadataOf(typed), metadataOf(now))),
  );

/** The first key that appears twice. */
export function repeatedKey(pairs: readonly Pair[]): string | undefined {
  const keys = pairs.map(([key]) => key.trim()).filter(Boolean);
  return keys.find((x, i) => keys.indexOf(x) !== i);
}

export function Pairs({
  legend,
  pairs,
  known = [],
  onChange,
}: {
  legend: string;
  pairs: readonly Pair[];
  /** Keys that are offered while typing. */
  known?: string[];
  onChange: (pairs: Pair[]) => void;
}) {
  const [id] = useState(() => `keys-${Math.random().toString(36).slice(2)}`);
  const replace = (at: number, pair: Pair) => onChange(pairs.map((x, i) => (i === at ? pair : x)));
  return (
    <fieldset class="pairs">
      <legend class="strong">{legend}</legend>
      <datalist id={id}>
        {known.map(x => (
          <option key={x} value={x} />
        ))}
      </datalist>
      {pairs.map(([key, value], i) => (
        <div key={i} class="pair">
          <input
            class="field"
            aria-label={t("Key")}
            placeholder={t("Key")}
            list={id}
            value={key}
            onInput={e => replace(i, [e.currentTarget.value, value])}
          />
          <input
            class="field"
            aria-label={t("Value")}
            placeholder={t("Value")}
            value={value}
            onInput={e => replace(i, [key, e.currentTarget.value])}
          />
          <Button kind="quiet" onClick={() => onChange(pairs.filter((_, j) => j !== i))}>
            {t("Remove")}
          </Button>
        </div>
      ))}
      <Button kind="tiny" onClick={() => onChange([...pairs, ["", ""]])}>
        {t("Add entry")}
      </Button>
    </fieldset>
  );
}
