/** The configurations that differ between two namespaces. */
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { useLive } from "../../api/live";
import { useMe } from "../../api/me";
import { to } from "../../frame/place";
import { Act } from "../../parts/act";
import { Choice, Head, Name, quoted, State, Terminal, When } from "../../parts/basics";
import { openDialog, say } from "../../parts/dialog";
import { namespaceName } from "../../parts/namespace";
import { Pager, Table, useOffset } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, phrase, plural, sentence, t } from "../../words/language";
import { useCalmRows } from "../services/hooks";
import { CloneDialog } from "./clone";
import { toCompare } from "./compare";
import { keyOfRow, shortName } from "./model";
import { mayEverywhere } from "./rights";
import { readVersion } from "./versions";

interface Side {
  md5: string;
  modifiedAt: number;
}

/** A row of `nacre/admin/configs/compare` */
interface Compared {
  groupName: string;
  dataId: string;
  type: string;
  state: "differs" | "onlyFrom" | "onlyTo" | "equal";
  from?: Side | null;
  to?: Side | null;
}

const pageSize = 100;

const nameOf = (x: Compared): string => shortName(keyOfRow("", x));

function answerOf(rows: Compared[], left: string, right: string): ComponentChildren {
  const count = (state: Compared["state"]) => rows.filter(x => x.state === state).length;
  const differing = count("differs");
  const alone = [
    [count("onlyFrom"), left],
    [count("onlyTo"), right],
  ] as const;
  if (rows.length === 0) return t("Neither namespace has configurations.");
  if (count("equal") === rows.length)
    return (
      <span class="works">
        {sentence("{0} and {1} have the same configurations.", left, right)}
      </span>
    );
  return (
    <>
      {phrase(
        "{0} between {1} and {2}.",
        <span class={differing > 0 ? "warns" : "strong"}>
          {plural(differing, "configuration differs", "configurations differ")}
        </span>,
        left,
        right,
      )}{" "}
      {alone
        .filter(([n]) => n > 0)
        .map(([n, where]) => sentence("Only in {0}: {1}.", where, number(n)))
        .join(" ")}
    </>
  );
}

const time = (x: Side | null | undefined) =>
  x ? <When at={x.modifiedAt} /> : <span class="faint">{t("missing")}</span>;

function StateOf({ of: x, left, right }: { of: Compared; left: string; right: string }) {
  if (x.state === "differs") return <State kind="warns">{t("differs")}</State>;
  if (x.state === "equal") return <State kind="works">{t("identical")}</State>;
  return (
    <State kind="gone">
      {sentence("only in {0}", namespaceName(x.state === "onlyFrom" ? left : right))}
    </State>
  );
}

/** Copies what one side lacks. */
function CopyButton({ of: x, left, right }: { of: Compared; left: string; right: string }) {
  const me = useMe();
  const [from, target] = x.state === "onlyTo" ? [right, left] : [left, right];
  const isAlone = x.state === "onlyTo" || x.state === "onlyFrom";
  if (!isAlone || !mayEverywhere(me, "w", target)) return null;
  const open = async () => {
    const key = keyOfRow(from, x);
    const version = await readVersion(key);
    if (version) openDialog(<CloneDialog to={target} keys={[{ ...key, id: version.id }]} />);
  };
  return (
    <Act
      kind="tiny"
      onClick={() => void open().catch((failed: unknown) => say((failed as Error).message))}
    >
      {sentence("Clone to {0}…", namespaceName(target))}
    </Act>
  );
}

interface Props {
  left: string;
  right: string;
  /** The fields in which both are chosen. */
  sides: ComponentChildren;
}

export function CompareList({ left, right, sides }: Props) {
  const [isAll, showAll] = useState(false);
  const known = useLive<{ configs: Compared[] }>(
    left === right ? undefined : "nacre/admin/configs/compare",
    { from: left, to: right },
  );
  const all = known.answer?.configs ?? [];
  const found = all
    .filter(x => isAll || x.state !== "equal")
    .sort((a, b) => Number(a.state !== "differs") - Number(b.state !== "differs"));
  const rows = useCalmRows(found, nameOf, `${left} ${right} ${isAll}`);
  return (
    <>
      <Head
        crumbs={[<a href={to("configurations", "", { ns: left })}>{t("Configurations")}</a>]}
        title={t("Compare namespaces")}
        answer={
          left === right
            ? t("Select two different namespaces.")
            : known.answer && answerOf(all, namespaceName(left), namespaceName(right))
        }
      />
      <div class="stack">
        <div class="row filters">
          {sides}
          <Choice
            legend={t("Show")}
            hideLegend
            value={isAll ? "all" : "some"}
            options={[
              ["some", t("Differences")],
              ["all", t("All")],
            ]}
            onChange={x => showAll(x === "all")}
          />
        </div>
        {left !== right && !known.answer && <Waiting of={known} />}
        {rows.length > 0 && <ComparedTable rows={rows} left={left} right={right} />}
      </div>
      <Terminal commands={[`nacre configs compare ${quoted(left)} ${quoted(right)}`]} />
    </>
  );
}

function ComparedTable({ rows, left, right }: { rows: Compared[]; left: string; right: string }) {
  const [offset, turn] = useOffset(rows.length);
  const sides = { left, right };
  return (
    <>
      <Table<Compared>
        label={t("Configurations")}
        keyOf={nameOf}
        rows={rows.slice(offset, offset + pageSize)}
        columns={[
          {
            title: t("Data ID"),
            cell: x => (
              <>
                <a href={toCompare(left, right, nameOf(x))}>
                  <Name text={x.dataId} />
                </a>{" "}
                {x.groupName !== "DEFAULT_GROUP" && (
                  <span class="soft">
                    <Name text={x.groupName} />
                  </span>
                )}
              </>
            ),
          },
          { title: t("Status"), phone: "side", cell: x => <StateOf of={x} {...sides} /> },
          { title: sentence("Modified in {0}", namespaceName(left)), cell: x => time(x.from) },
          { title: sentence("Modified in {0}", namespaceName(right)), cell: x => time(x.to) },
          {
            title: "",
            kind: "number",
            phone: "whole",
            cell: x => <CopyButton of={x} {...sides} />,
          },
        ]}
      />
      <Pager offset={offset} limit={pageSize} found={rows.length} onGo={turn} />
    </>
  );
}
