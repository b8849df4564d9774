/** What the actors spend their time on. */
import { useLive } from "../../api/live";
import { Meter } from "../../parts/signs";
import { Table, type Column } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, t } from "../../words/language";
import { rate, usePrevious } from "./rates";

interface Row {
  kind: string;
  message: string;
  /** Nacos' name of the message. */
  event?: string;
  count: number;
  busyMicros: number;
  slowestMicros: number;
}

/** `nacre/admin/actors/messages` */
interface Totals {
  at: number;
  uptimeMs: number;
  messages: Row[];
}

const keyOf = (x: Row) => `${x.kind} ${x.message}`;
const percent = (x: number) => (x > 0 && x < 0.001 ? "<0.1%" : `${rate(x * 100)}%`);

function columnsOf(now: Totals, before: Totals | undefined): Column<Row>[] {
  const earlier = new Map(before?.messages.map(x => [keyOf(x), x]));
  // Negative after a restart of the node.
  const seconds = before ? (now.uptimeMs - before.uptimeMs) / 1000 : 0;
  const recent = (
    title: string,
    field: "count" | "busyMicros",
    text: (x: number) => string,
  ): Column<Row> => {
    const growth = (x: Row) => x[field] - (earlier.get(keyOf(x))?.[field] ?? 0);
    return {
      title,
      kind: "number",
      cell: x => (seconds > 0 ? text(growth(x) / seconds) : "–"),
      by: x => -growth(x),
    };
  };
  const allMicros = now.messages.reduce((sum, x) => sum + x.busyMicros, 0) || 1;
  return [
    {
      title: t("Message|actor"),
      cell: x => (
        <div class="long-name">
          <code>{x.message}</code>
          {x.event && <div class="soft small">{x.event}</div>}
        </div>
      ),
      by: x => x.message,
    },
    { title: t("Kind"), phone: "side", cell: x => x.kind, by: x => x.kind },
    recent(t("Per second"), "count", rate),
    recent(t("Busy now"), "busyMicros", x => percent(x / 1e6)),
    { title: t("Total"), kind: "number", cell: x => number(x.count), by: x => -x.count },
    {
      title: t("Share of time"),
      kind: "number",
      cell: x => (
        <span class="time-share">
          {percent(x.busyMicros / allMicros)}
          <Meter part={x.busyMicros / allMicros} />
        </span>
      ),
      by: x => -x.busyMicros,
    },
    {
      title: t("Slowest"),
      kind: "number",
      cell: x => `${number(x.slowestMicros / 1000, 2)} ms`,
      by: x => -x.slowestMicros,
    },
  ];
}

export function Messages({ node, query }: { node: string | undefined; query: URLSearchParams }) {
  const known = useLive<Totals>("nacre/admin/actors/messages", { node });
  const before = usePrevious(known.answer);
  if (!known.answer) return <Waiting of={known} />;
  const kind = query.get("kind") ?? "";
  const text = query.get("text")?.trim().toLowerCase() ?? "";
  const rows = known.answer.messages.filter(
    x => (!kind || x.kind === kind) && `${keyOf(x)} ${x.event ?? ""}`.toLowerCase().includes(text),
  );
  if (rows.length === 0) return <p>{t("No matching messages.")}</p>;
  return (
    <div class="stack">
      <p class="faint small">
        {t(
          "100% busy is one thread. Total, share of time and slowest are since startup. Times include waiting for the disk.",
        )}
      </p>
      <Table
        key={`${kind} ${text}`}
        label={t("Messages")}
        rows={rows}
        keyOf={keyOf}
        sortBy={t("Share of time")}
        columns={columnsOf(known.answer, before)}
      />
    </div>
  );
}
