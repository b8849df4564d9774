/** The rows of the list, with who has them. */
import { useRef } from "preact/hooks";
import { useLive } from "../../api/live";
import type { AllNodes } from "../../api/node";
import { ConfigLink, Name, Tag, When } from "../../parts/basics";
import { SelectAll, Table } from "../../parts/table";
import { number, sentence, t } from "../../words/language";
import { readDraft, useDrafts } from "./drafts";
import { added } from "./listeners";
import { fullName, keyOfRow, type ConfigRow, type Counts, type Listening } from "./model";
import { Author, RowState } from "./sentences";

export const rowName = (x: ConfigRow): string => fullName({ group: x.groupName, dataId: x.dataId });

/** Numbers of clients for the visible rows. They stay until the node has counted again. */
export function useCounts(namespace: string, rows: ConfigRow[]) {
  const names = rows.map(rowName);
  const { answer, refusal } = useLive<AllNodes<Listening>>("nacre/admin/configs/listening", {
    namespaceId: namespace,
    config: names,
    node: "all",
  });
  const known = useRef<{ total?: Counts; rows: Map<string, Counts> }>({ rows: new Map() });
  const sum = added(answer);
  if (sum) {
    known.current.total = sum.total;
    sum.configs.forEach((x, i) => known.current.rows.set(names[i]!, x));
  } else if (answer ?? refusal) known.current = { rows: new Map() };
  return known.current;
}

interface Props {
  namespace: string;
  rows: ConfigRow[];
  counts: Map<string, Counts>;
  sort: string;
  onSort: (by: string) => void;
  chosen: ReadonlyMap<string, unknown>;
  onChoose: (rows: ConfigRow[], isChosen: boolean) => void;
}

export function ConfigTable({ namespace, rows, counts, sort, onSort, chosen, onChoose }: Props) {
  useDrafts();
  return (
    <Table<ConfigRow>
      label={t("Configurations")}
      keyOf={rowName}
      rows={rows}
      order={{ by: sort, isDown: sort === "changed", onChange: onSort }}
      columns={[
        {
          title: "",
          kind: "mark",
          head: (
            <SelectAll
              selected={rows.filter(x => chosen.has(rowName(x))).length}
              all={rows.length}
              onChange={x => onChoose(rows, x)}
            />
          ),
          cell: x => (
            <input
              type="checkbox"
              aria-label={sentence("Select {0}", x.dataId)}
              checked={chosen.has(rowName(x))}
              onChange={e => onChoose([x], e.currentTarget.checked)}
            />
          ),
        },
        {
          title: t("Data ID"),
          by: "name",
          cell: x => (
            <>
              <ConfigLink namespace={namespace} group={x.groupName} dataId={x.dataId} />{" "}
              {readDraft(keyOfRow(namespace, x)) && <Tag kind="person">{t("unsaved changes")}</Tag>}
              {x.line !== undefined && (
                <div class="small soft found-line">
                  <span class="faint">{number(x.lineNumber ?? 0)}</span>{" "}
                  <code>{x.line.trim()}</code>
                </div>
              )}
              {x.line === undefined && (
                <div class="small soft long-name">
                  {[x.description, x.appName, x.tags].filter(Boolean).join(" · ")}
                </div>
              )}
            </>
          ),
        },
        {
          title: t("Group"),
          cell: x => <Name text={x.groupName} />,
        },
        { title: t("Format"), phone: "none", cell: x => x.type },
        {
          title: t("Status"),
          phone: "side",
          cell: x => <RowState row={x} counts={counts.get(rowName(x))} />,
        },
        {
          title: t("Listeners|count"),
          kind: "number",
          cell: x => {
            const count = counts.get(rowName(x))?.clients;
            return count == null ? "" : number(count);
          },
        },
        {
          title: t("Modified by"),
          cell: x => <Author user={x.modifiedBy} address={x.modifiedFrom} />,
        },
        {
          title: t("Last modified"),
          kind: "number",
          by: "changed",
          cell: x => <When at={x.modifiedAt} />,
        },
      ]}
    />
  );
}
