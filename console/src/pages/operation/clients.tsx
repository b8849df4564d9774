/** Who is connected, with which SDK, and to which node? */
import { useLive } from "../../api/live";
import { answersOf, change, missingOf, type AllNodes } from "../../api/node";
import type { Page } from "../../frame/frame";
import { AdminAct } from "../../parts/admin";
import { AddressLink, Command, Head, NodeLink, Section, State, Terminal } from "../../parts/basics";
import { Ask, openDialog, say } from "../../parts/dialog";
import { Meter } from "../../parts/signs";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, phrase, plural, sentence, t } from "../../words/language";

interface Group {
  app: string;
  version: string;
  clients: number;
  silent: number;
  ips: string[];
}

/** `nacre/admin/connections/groups` */
interface Groups {
  clients: number;
  groups: Group[];
}

/** The groups of all nodes, added up. */
export function merged(all: { answer: Groups }[]): Group[] {
  const found = new Map<string, Group>();
  for (const x of all.flatMap(y => y.answer.groups)) {
    const key = `${x.app}\n${x.version}`;
    const known = found.get(key);
    found.set(
      key,
      known
        ? {
            ...known,
            clients: known.clients + x.clients,
            silent: known.silent + x.silent,
            ips: [...new Set([...known.ips, ...x.ips])],
          }
        : x,
    );
  }
  return [...found.values()];
}

/** One node has more than its share. Clients choose at random, so a few more are normal. */
const isUneven = (counts: number[]): boolean => {
  const all = counts.reduce((sum, x) => sum + x, 0);
  const each = all / counts.length;
  return all >= 10 && Math.max(...counts) - each > Math.max(0.2 * each, 2 * Math.sqrt(each));
};

interface NodeCount {
  node: string;
  clients: number;
}

function Spread({ nodes }: { nodes: NodeCount[] }) {
  const each = Math.round(nodes.reduce((sum, x) => sum + x.clients, 0) / nodes.length);
  const moving = nodes.reduce((sum, x) => sum + Math.max(0, x.clients - each), 0);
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
          <div key={x.node} class="row apart">
            <code>{x.node}</code>
            <span>
              {number(x.clients)} → {number(each)}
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
  const known = useLive<AllNodes<Groups>>("nacre/admin/connections/groups", { node: "all" });
  if (!known.answer)
    return (
      <>
        <Head title={t("Clients")} />
        <Waiting of={known} />
      </>
    );
  const answers = answersOf(known.answer);
  const nodes = answers.map(x => ({ node: x.node, clients: x.answer.clients }));
  const all = nodes.reduce((sum, x) => sum + x.clients, 0);
  const most = Math.max(0, ...nodes.map(x => x.clients));
  const uneven = isUneven(nodes.map(x => x.clients));
  const missing = missingOf(known.answer);
  return (
    <>
      <Head
        title={t("Clients")}
        answer={
          <>
            {phrase("{0} connected over gRPC.", plural(all, "client is", "clients are"))}{" "}
            {uneven
              ? phrase(
                  "{0} are on one node.",
                  <span class="warns">{phrase("{0} of them", number(most))}</span>,
                )
              : nodes.length > 1 &&
                all > 0 && <span class="works">{t("Connections are balanced.")}</span>}
          </>
        }
        actions={
          uneven && (
            <AdminAct onClick={() => openDialog(<Spread nodes={nodes} />)}>
              {t("Rebalance…")}
            </AdminAct>
          )
        }
      />
      {missing.length > 0 && (
        <p class="warns">{sentence("No response from {0}.", missing.join(", "))}</p>
      )}
      <div class="columns">
        <div>
          {all > 0 ? (
            <Applications groups={merged(answers)} />
          ) : (
            <p class="soft">
              {t("Nacos 1.x clients use HTTP heartbeats and are not listed here.")}
            </p>
          )}
        </div>
        <Section title={t("By node")}>
          <ul class="stack airy">
            {nodes.map(x => (
              <li key={x.node}>
                <div class="row apart">
                  <NodeLink address={x.node} />
                  <span class="soft">{number(x.clients)}</span>
                </div>
                <Meter part={all > 0 ? x.clients / all : 0} />
              </li>
            ))}
          </ul>
        </Section>
      </div>
      <Terminal commands={["nacre connections --apps", "sudo nacre connections rebalance"]} />
    </>
  );
};
