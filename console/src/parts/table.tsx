/** Tables. On phones, each row becomes a block. */
import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import { number, t } from "../words/language";
import { Button, classes } from "./basics";

export interface Column<Row> {
  /** Empty for a column of buttons or marks. */
  title: string;
  /** Replaces the title, as a checkbox for all rows does. */
  head?: ComponentChildren;
  /** A second line below the title. */
  about?: string;
  cell: (row: Row) => ComponentChildren;
  /** `number` aligns to the right, `mark` is for checkboxes, the others are the three layers. */
  kind?:
    "number" | "mark" | "layer layer-reported" | "layer layer-changed" | "layer layer-returned";
  /** The value to sort by in the browser, or the name of an order that the node knows. */
  by?: ((row: Row) => string | number) | string;
  /** On phones: at the right of the name, on a line of its own, or left out. Otherwise below. */
  phone?: "side" | "whole" | "none";
}

/** The order of a list that the node sorts. */
export interface NodeOrder {
  by: string;
  isDown: boolean;
  onChange: (by: string, isDown: boolean) => void;
}

interface Props<Row> {
  label: string;
  columns: (Column<Row> | false | undefined)[];
  rows: readonly Row[];
  keyOf: (row: Row) => string;
  /** Opened by a click on the name. */
  details?: (row: Row) => ComponentChildren;
  kindOf?: (row: Row) => string | undefined;
  /** The title of the column that orders the rows at first. */
  sortBy?: string;
  order?: NodeOrder;
  /** The newest rows come first, also if the others have to move. */
  isLog?: boolean;
}

type Order<Row> = { column: Column<Row> | undefined; isDown: boolean };

function sorted<Row>(rows: readonly Row[], { column, isDown }: Order<Row>): Row[] {
  const by = column?.by;
  if (typeof by !== "function") return [...rows];
  return [...rows].sort((a, b) => {
    const [x, y] = [by(a), by(b)];
    return (x < y ? -1 : x > y ? 1 : 0) * (isDown ? -1 : 1);
  });
}

/** Rows keep their places when their values change, so that nothing moves under the pointer. */
function useStableOrder<Row>(rows: readonly Row[], keyOf: (row: Row) => string, order: Order<Row>) {
  const known = useRef<{ order?: string; keys: string[] }>({ keys: [] });
  const name = `${order.column?.title ?? ""} ${order.isDown}`;
  const byKey = new Map(rows.map(x => [keyOf(x), x]));
  const isNew = known.current.order !== name || !known.current.keys.some(x => byKey.has(x));
  const kept = isNew ? [] : known.current.keys.filter(x => byKey.has(x));
  const has = new Set(kept);
  const added = sorted(
    rows.filter(x => !has.has(keyOf(x))),
    order,
  ).map(keyOf);
  known.current = { order: name, keys: [...kept, ...added] };
  return known.current.keys.map(x => byKey.get(x)!);
}

export function Table<Row>({
  label,
  columns: all,
  rows,
  keyOf,
  details,
  kindOf,
  sortBy,
  order: nodeOrder,
  isLog,
}: Props<Row>) {
  const columns = all.filter(x => !!x);
  const [chosen, choose] = useState<{ title: string | undefined; isDown: boolean }>({
    title: sortBy,
    isDown: false,
  });
  const order = { column: columns.find(x => x.title === chosen.title), isDown: chosen.isDown };
  const stable = useStableOrder(rows, keyOf, order);
  const shown = nodeOrder || isLog ? rows : stable;
  const nameAt = columns[0]?.kind === "mark" ? 1 : 0;
  const isSorted = (x: Column<Row>) =>
    nodeOrder ? x.by === nodeOrder.by : x === order.column && x.by !== undefined;
  const isDown = nodeOrder ? nodeOrder.isDown : order.isDown;
  const sort = (x: Column<Row>) => {
    const next = isSorted(x) && !isDown;
    if (nodeOrder) nodeOrder.onChange(x.by as string, next);
    else choose({ title: x.title, isDown: next });
  };
  // On phones, the styles change how a table is laid out. The roles keep it a table for screen
  // readers.
  return (
    <table class="table" role="table">
      <caption class="sr">{label}</caption>
      <thead role="rowgroup">
        <tr role="row">
          {columns.map((x, i) => {
            const title = (
              <>
                {x.head ??
                  (x.title || <span class="sr">{i < nameAt ? t("Select") : t("Actions")}</span>)}
                {x.about && <small>{x.about}</small>}
              </>
            );
            return (
              <th
                key={i}
                class={x.kind}
                role="columnheader"
                scope="col"
                aria-sort={isSorted(x) ? (isDown ? "descending" : "ascending") : undefined}
              >
                {x.by === undefined ? (
                  title
                ) : (
                  <button type="button" onClick={() => sort(x)}>
                    {title}
                  </button>
                )}
              </th>
            );
          })}
        </tr>
      </thead>
      <tbody role="rowgroup">
        {shown.map(row => (
          <Line
            key={keyOf(row)}
            row={row}
            columns={columns}
            nameAt={nameAt}
            details={details}
            kind={kindOf?.(row)}
          />
        ))}
      </tbody>
    </table>
  );
}

function Line<Row>({
  row,
  columns,
  nameAt,
  details,
  kind,
}: {
  row: Row;
  columns: Column<Row>[];
  nameAt: number;
  details: Props<Row>["details"];
  kind: string | undefined;
}) {
  const [isOpen, open] = useState(false);
  const more = details && isOpen ? details(row) : undefined;
  return (
    <>
      <tr class={kind} role="row">
        {columns.map((column, i) => {
          const shared = {
            class:
              classes(
                column.kind,
                column.phone && `phone-${column.phone}`,
                i === nameAt && details && "opens",
              ) || undefined,
            "data-label": i !== nameAt && column.title ? column.title : undefined,
          };
          const content = column.cell(row);
          return i === nameAt ? (
            <th key={i} role="rowheader" scope="row" {...shared}>
              {details && (
                <button
                  type="button"
                  class="toggle"
                  aria-expanded={isOpen}
                  aria-label={t("Details")}
                  onClick={() => open(!isOpen)}
                />
              )}
              {content}
            </th>
          ) : (
            <td key={i} role="cell" {...shared}>
              {content}
            </td>
          );
        })}
      </tr>
      {more && (
        <tr role="row">
          <td class="more" role="cell" colSpan={columns.length}>
            {more}
          </td>
        </tr>
      )}
    </>
  );
}

/** Where the shown page of a list starts. Returns to the first page if this one is gone. */
export function useOffset(found: number): [number, (offset: number) => void] {
  const [offset, go] = useState(0);
  if (offset > 0 && offset >= found) go(0);
  return [offset < found ? offset : 0, go];
}

/** The pages of a long list. */
export function Pager({
  offset,
  limit,
  found,
  onGo,
}: {
  offset: number;
  limit: number;
  found: number;
  onGo: (offset: number) => void;
}) {
  const end = Math.min(found, offset + limit);
  return (
    <div class="pager">
      <span>
        {number(Math.min(found, offset + 1))}–{number(end)} {t("of")} {number(found)}
      </span>
      {found > limit && (
        <div class="row">
          <Button
            kind="tiny"
            disabled={offset === 0}
            onClick={() => onGo(Math.max(0, offset - limit))}
          >
            {t("Previous")}
          </Button>
          <Button kind="tiny" disabled={end >= found} onClick={() => onGo(offset + limit)}>
            {t("Next")}
          </Button>
        </div>
      )}
    </div>
  );
}

/** The checkbox above a column of checkboxes. */
export const SelectAll = ({
  selected,
  all,
  onChange,
}: {
  selected: number;
  all: number;
  onChange: (isSelected: boolean) => void;
}) => (
  <input
    type="checkbox"
    aria-label={t("Select all")}
    checked={all > 0 && selected === all}
    indeterminate={selected > 0 && selected < all}
    onChange={e => onChange(e.currentTarget.checked)}
  />
);
