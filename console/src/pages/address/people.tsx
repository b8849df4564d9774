/** What people changed at an address or from there, and the requests in the audit log. */
import { rolloutName } from "../../api/answers";
import { ConfigLink, Section, ServiceLink, State, When } from "../../parts/basics";
import { namespaceName } from "../../parts/namespace";
import { Sign } from "../../parts/signs";
import { Table, type Column } from "../../parts/table";
import { phrase, t } from "../../words/language";
import type { Change } from "../find/changes";
import { MissingNodes } from "../services/missing-nodes";
import { personOf } from "../services/names";

function wordOf({ what, gray }: Change): string {
  if (gray === rolloutName) return what === "removed" ? t("rollout ended") : t("rollout started");
  if (gray) return what === "removed" ? t("gray release stopped") : t("gray release");
  switch (what) {
    case "offline":
      return t("taken offline");
    case "online":
      return t("put online");
    case "weight":
      return t("weight changed");
    case "metadata":
      return t("metadata changed");
    case "settings":
      return t("settings changed");
    case "created":
      return t("created");
    case "published":
      return t("published");
    default:
      return t("deleted");
  }
}

/** Changes that were made from an address. Those of its instances are in their history. */
export function ChangesFrom({ ip, all }: { ip: string; all: Change[] }) {
  const own = all.filter(x => x.by === ip || x.by.endsWith(`@${ip}`));
  if (own.length === 0) return null;
  return (
    <Section title={t("Changes from this address")}>
      <ol class="events">
        {own.map((x, i) => (
          <li key={`${x.at}${x.name}${i}`}>
            <When at={x.at} />
            <Sign kind="person" />
            <span>
              {x.kind === "service" ? (
                <ServiceLink namespace={x.namespaceId} group={x.groupName} name={x.name} />
              ) : (
                <ConfigLink namespace={x.namespaceId} group={x.groupName} dataId={x.name} />
              )}{" "}
              {x.instance && <code>{x.instance} </code>}
              <span class="strong">{wordOf(x)}</span>
              <span class="soft">
                {" "}
                {phrase("by {0}", personOf(x.by))}
                {x.reason && `: ${x.reason}`}
              </span>
            </span>
          </li>
        ))}
      </ol>
    </Section>
  );
}

/** An entry of `nacre/admin/audit`. */
export interface Entry {
  at: number;
  user?: string;
  address: string;
  /** Method and path, or the type of a gRPC request. */
  action: string;
  parameters?: Record<string, string>;
  result: "ok" | "refused" | "failed";
  why?: string;
}

/** The names in a request, which say what it is about. */
const namesIn = ({ parameters = {} }: Entry): string =>
  ["serviceName", "service", "dataId", "ip", "instance", "username", "role", "namespaceId"]
    .flatMap(x =>
      x === "namespaceId" && parameters[x] ? namespaceName(parameters[x]) : (parameters[x] ?? []),
    )
    .slice(0, 2)
    .join(" ");

const columns = (): Column<Entry>[] => [
  { title: t("Time"), cell: x => <When at={x.at} /> },
  { title: t("User"), cell: x => x.user ?? <span class="faint">{t("anonymous")}</span> },
  { title: t("Request"), phone: "whole", cell: x => <code>{x.action}</code> },
  { title: t("Resource"), cell: x => <span class="long-name">{namesIn(x)}</span> },
  {
    title: t("Result"),
    phone: "side",
    cell: x =>
      x.result === "ok" ? (
        <State kind="works">{t("succeeded")}</State>
      ) : (
        <>
          <State kind={x.result === "refused" ? "warns" : "fails"}>{t(x.result)}</State>
          {x.why && <div class="faint small">{x.why}</div>}
        </>
      ),
  },
];

export const Requests = ({ of: entries, missing }: { of: Entry[]; missing: string[] }) => (
  <Section title={t("Requests from this address")}>
    <Table
      label={t("Requests from this address")}
      columns={columns()}
      rows={entries}
      isLog
      keyOf={x => `${x.at}${x.action}${namesIn(x)}`}
    />
    <MissingNodes nodes={missing} />
  </Section>
);
