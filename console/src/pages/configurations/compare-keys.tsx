/** A table of keys with their values in two namespaces. */
import type { KeyRow } from "../../editor/keys/keys";
import type { Kit } from "../../editor/load";
import { Act } from "../../parts/act";
import { Tag } from "../../parts/basics";
import { Table } from "../../parts/table";
import { sentence, t } from "../../words/language";

export interface KeyState extends KeyRow {
  /** `taken`: the draft has another value than the published version. */
  state: "equal" | "differs" | "taken";
}

const idOf = (x: KeyRow): string => JSON.stringify(x.path);

/**
 * All keys of both namespaces, in the order of the texts. Nothing if a text has no keys.
 * @param draft the text for the left namespace with the values that were taken over so far
 */
export function statesOf(
  kit: Kit,
  published: string,
  draft: string,
  other: string,
  type: string,
): KeyState[] | undefined {
  const all = kit.compareKeys(published, other, type);
  const left = kit.compareKeys(draft, other, type);
  const changed = kit.compareKeys(published, draft, type);
  if (!all || !left || !changed) return undefined;
  const places = new Map(all.map((x, i) => [idOf(x), i]));
  const others = new Map(all.map(x => [idOf(x), x.right]));
  // After a deletion, the next element of a list has its place, and may differ too.
  const open = new Set(left.filter(x => x.left !== x.right).map(idOf));
  const taken = changed
    .filter(x => x.left !== x.right && !open.has(idOf(x)))
    .map((x): KeyState => ({ ...x, right: others.get(idOf(x)) ?? x.right, state: "taken" }));
  const isTaken = new Set(taken.map(idOf));
  const rest = left
    .filter(x => !isTaken.has(idOf(x)))
    .map((x): KeyState => ({ ...x, state: x.left === x.right ? "equal" : "differs" }));
  const placeOf = (x: KeyRow) => places.get(idOf(x)) ?? all.length;
  return [...taken, ...rest].sort((a, b) => placeOf(a) - placeOf(b));
}

const Value = ({ text, isStrong }: { text: string | undefined; isStrong?: boolean }) =>
  text === undefined ? (
    <span class="faint">{t("missing")}</span>
  ) : (
    <code class={isStrong ? "strong value" : "value"}>
      {text.length > 300 ? `${text.slice(0, 300)}…` : text}
    </code>
  );

export function KeyTable({
  rows,
  left,
  right,
  onTake,
}: {
  rows: KeyState[];
  left: string;
  right: string;
  /** Receives the row, and how many buttons are above its own one. */
  onTake: ((x: KeyState, at: number) => void) | undefined;
}) {
  const open = rows.filter(x => x.state === "differs");
  if (rows.length === 0) return null;
  return (
    <Table<KeyState>
      label={t("Keys")}
      keyOf={idOf}
      rows={rows}
      columns={[
        { title: t("Key"), phone: "whole", cell: x => <code>{x.name}</code> },
        { title: left, cell: x => <Value text={x.left} /> },
        { title: right, cell: x => <Value text={x.right} isStrong={x.state !== "equal"} /> },
        onTake && {
          title: "",
          kind: "number",
          cell: x =>
            x.state === "taken" ? (
              <Tag kind="person">{t("unpublished")}</Tag>
            ) : (
              x.state === "differs" && (
                <Act
                  kind="tiny"
                  aria-label={sentence("Use this for {0}", x.name)}
                  onClick={() => onTake(x, open.indexOf(x))}
                >
                  {x.right === undefined ? t("← Delete") : t("← Use this")}
                </Act>
              )
            ),
        },
      ]}
    />
  );
}
