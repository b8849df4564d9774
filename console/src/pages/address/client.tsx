/** What an address does as a client: its connections, and what it calls and reads. */
import { useLive } from "../../api/live";
import { useMe } from "../../api/me";
import { answersOf, missingOf, type AllNodes } from "../../api/node";
import { ConfigLink, NodeLink, Section, ServiceLink, State } from "../../parts/basics";
import { duration, number, phrase, t } from "../../words/language";
import { joined } from "../services/joined";
import { MissingNodes } from "../services/missing-nodes";
import { serviceOf } from "../services/names";

interface ServiceName {
  namespaceId: string;
  service: string;
}

interface Connection {
  id: string;
  app: string;
  version: string;
  connectedAt: number;
  publishes?: ServiceName[];
  subscribes?: ServiceName[];
}

interface Listened {
  namespaceId: string;
  groupName: string;
  dataId: string;
  isCurrent: boolean;
}

export interface Client {
  connections: (Connection & { node: string })[];
  configs: Listened[];
  missing: string[];
}

/** Asks all nodes. Only administrators see the connections. */
export function useClient(ip: string): Client {
  const me = useMe();
  const connections = useLive<AllNodes<{ connections: Connection[] }>>(
    me.admin && ip ? "nacre/admin/connections" : undefined,
    { ip, node: "all" },
  );
  const configs = useLive<AllNodes<{ configs: Listened[] }>>(
    ip ? "nacre/admin/configs/listened" : undefined,
    { ip, node: "all" },
  );
  return {
    connections: answersOf(connections.answer).flatMap(({ node, answer }) =>
      answer.connections.map(x => ({ ...x, node })),
    ),
    configs: distinct(
      answersOf(configs.answer).flatMap(x => x.answer.configs),
      x => `${x.namespaceId}@@${x.groupName}@@${x.dataId}`,
    ),
    missing: [...new Set([...missingOf(connections.answer), ...missingOf(configs.answer)])],
  };
}

/** The first of each that have the same key. */
function distinct<T>(all: readonly T[], keyOf: (x: T) => string): T[] {
  const byKey = new Map<string, T>();
  for (const x of all) if (!byKey.has(keyOf(x))) byKey.set(keyOf(x), x);
  return [...byKey.values()];
}

const shownMax = 20;

/** Links, of which the last ones are only counted. */
function Links<T>({ all, link }: { all: T[]; link: (x: T) => preact.JSX.Element }) {
  if (all.length === 0) return <span class="soft">{t("none")}</span>;
  const links = all.slice(0, shownMax).map(link);
  const more = all.length - links.length;
  return <>{joined(more > 0 ? [...links, phrase("{0} more", number(more))] : links)}</>;
}

const serviceLink = (x: ServiceName) => (
  <ServiceLink key={`${x.namespaceId}${x.service}`} {...serviceOf(x)} />
);

const nameOf = (x: ServiceName) => `${x.namespaceId}@@${x.service}`;

export function AsClient({ client: { connections, configs, missing } }: { client: Client }) {
  if (connections.length + configs.length === 0) return null;
  const publishes = distinct(
    connections.flatMap(x => x.publishes ?? []),
    nameOf,
  );
  const subscribes = distinct(
    connections.flatMap(x => x.subscribes ?? []),
    nameOf,
  );
  const late = configs.filter(x => !x.isCurrent).length;
  return (
    <Section title={t("Client activity")}>
      <dl class="facts">
        {connections.length > 0 && (
          <>
            <dt>{t("Connected to")}</dt>
            <dd>
              {connections.slice(0, shownMax).map(x => (
                <p key={x.id}>
                  {phrase(
                    "{0} for {1}",
                    <NodeLink address={x.node} />,
                    duration(Date.now() - x.connectedAt),
                  )}{" "}
                  <span class="soft">{[x.app, x.version].filter(Boolean).join(", ")}</span>
                </p>
              ))}
            </dd>
            <dt>{t("Registered services")}</dt>
            <dd>
              <Links all={publishes} link={serviceLink} />
            </dd>
            <dt>{t("Subscriptions")}</dt>
            <dd>
              <Links all={subscribes} link={serviceLink} />
            </dd>
          </>
        )}
        <dt>{t("Listening to")}</dt>
        <dd>
          <Links
            all={configs}
            link={x => (
              <ConfigLink
                key={`${x.namespaceId}${x.groupName}${x.dataId}`}
                namespace={x.namespaceId}
                group={x.groupName}
                dataId={x.dataId}
              />
            )}
          />
          {late > 0 && (
            <p>
              <State kind="warns">{phrase("{0} outdated", number(late))}</State>
            </p>
          )}
        </dd>
      </dl>
      <MissingNodes nodes={missing} />
    </Section>
  );
}
