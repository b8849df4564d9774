/** Who is connected, with which SDK, and to which node? */
import { useLive } from "../../api/live";
import { change } from "../../api/node";
import type { Page } from "../../frame/frame";
import { AdminAct } from "../../parts/admin";
import { AddressLink, Command, Head, NodeLink, Section, State, Terminal } from "../../parts/basics";
import { Ask, openDialog, say } from "../../parts/dialog";
import { Meter } from "../../parts/signs";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, phrase, plural, sentence, t } from "../../words/language";
import { Gaps, type Joined } from "./obstacles";

interface Group {
  app: string;
  version: string;
  clients: number;
  silent: number;
  ips: string[];
}

/** A node in `nacre/admin/connections`. Its clients are null if it hasn't reported them. */
interface Load {
  address: string;
  clients: number | null;
  takesClients: boolean;
}

/** @param each the share of a node that takes clients */
function Spread({ nodes, each }: { nodes: Load[]; each: number }) {
  const shareOf = (x: Load) => (x.takesClients ? Math.round(each) : 0);
  const moving = nodes.reduce((sum, x) => sum + Math.max(0, x.clients! - shareOf(x)), 0);
  return (
    <Ask
      title={t("Rebalance clients?")}
      confirm={t("Rebalance")}
      act={async () => {
        await change("POST", "nacre/admin/connections/rebalance", {});
        say(sentence("Asked about {0} to reconnect", plural(moving, "client")));
      }}
    >
      <div class="effect">
        {nodes.map(x => (
          <div key={x.address} class="row apart">
            <code>{x.address}</code>
            <span>
              {number(x.clients!)} → {number(shareOf(x))}
            </span>
          </div>
        ))}
        <p class="soft">{t("Affected clients reconnect within a minute, without failed calls.")}</p>
      </div>
      <Command text="sudo nacre connections rebalance" />
    </Ask>
  );
}

const versionOf = (x: Group) => x.version.replace(/:v?/, " ");

const Applications = ({ groups }: { groups: Group[] }) => (
  <Table
    label={t("Applications")}
    keyOf={x => `${x.app} ${x.version}`}
    rows={groups}
    sortBy={t("Clients")}
    columns={[
      {
        title: t("Application"),
        cell: x => x.app || <span class="faint">{t("unnamed")}</span>,
        by: x => x.app,
      },
      { title: t("SDK"), cell: versionOf, by: versionOf },
      {
        title: t("Status"),
        phone: "side",
        cell: x =>
          x.silent > 0 ? (
            <State kind="warns">{phrase("{0} unresponsive", number(x.silent))}</State>
          ) : (
            <State kind="works">{t("connected")}</State>
          ),
        by: x => -x.silent,
      },
      { title: t("Clients"), kind: "number", cell: x => number(x.clients), by: x => -x.clients },
    ]}
    details={x => (
      <p class="soft">
        {x.ips.flatMap((ip, i) => [i > 0 && ", ", <AddressLink key={ip} address={ip} />])}
        {x.clients > x.ips.length &&
          ` ${sentence("and {0} more", number(x.clients - x.ips.length))}`}
      </p>
    )}
  />
);

export const ClientsPage: Page = () => {
  const known = useLive<Joined<{ clients: number; groups: Group[] }>>(
    "nacre/admin/connections/groups",
    { node: "all" },
  );
  const loads = useLive<{ nodes: Load[] }>("nacre/admin/connections", { limit: 0 }).answer;
  const joined = known.answer?.joined;
  if (!joined || !loads)
    return (
      <>
        <Head title={t("Clients")} />
        {known.answer && !joined ? <Gaps of={known.answer} /> : <Waiting of={known} />}
      </>
    );
  const nodes = loads.nodes.filter(x => x.clients !== null);
  nodes.sort((a, b) => a.address.localeCompare(b.address));
  const all = nodes.reduce((sum, x) => sum + x.clients!, 0);
  const counts = nodes.filter(x => x.takesClients).map(x => x.clients!);
  const [most, each] = [Math.max(...counts), all / counts.length];
  const isEven = most - Math.min(...counts) <= Math.max(1, 0.2 * each);
  // Clients choose at random, so a few more are no reason to warn.
  const isCrowded = all >= 10 && most - each > Math.max(0.2 * each, 2 * Math.sqrt(each));
  const isBalanced = isEven && counts.length > 1 && all > 0 && joined.missingNodes.length === 0;
  return (
    <>
      <Head
        title={t("Clients")}
        answer={
          <>
            {phrase("{0} connected over gRPC.", plural(joined.clients, "client is", "clients are"))}{" "}
            {isCrowded
              ? phrase(
                  "{0} are on one node.",
                  <span class="warns">{phrase("{0} of them", number(most))}</span>,
                )
              : isBalanced && <span class="works">{t("Connections are balanced.")}</span>}
          </>
        }
        actions={
          !isEven && (
            <AdminAct onClick={() => openDialog(<Spread nodes={nodes} each={each} />)}>
              {t("Rebalance…")}
            </AdminAct>
          )
        }
      />
      <Gaps of={known.answer} />
      <div class="columns">
        <div>
          {joined.clients > 0 ? (
            <Applications groups={joined.groups} />
          ) : (
            <p class="soft">
              {t("Nacos 1.x clients use HTTP heartbeats and are not listed here.")}
            </p>
          )}
        </div>
        <Section title={t("By node")}>
          <ul class="stack airy">
            {nodes.map(x => (
              <li key={x.address}>
                <div class="row apart">
                  <NodeLink address={x.address} />
                  <span class="soft">{number(x.clients!)}</span>
                </div>
                <Meter part={all > 0 ? x.clients! / all : 0} />
              </li>
            ))}
          </ul>
        </Section>
      </div>
      <Terminal commands={["nacre connections --apps", "sudo nacre connections rebalance"]} />
    </>
  );
};
