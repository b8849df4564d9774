/** Do all nodes work, and do they agree? */
import type { Member, Status } from "../../api/answers";
import { useConnection, useLive } from "../../api/live";
import { useMe } from "../../api/me";
import { answersOf, type AllNodes } from "../../api/node";
import type { Page } from "../../frame/frame";
import { AdminAct } from "../../parts/admin";
import { Figure, Head, NodeLink, Section, State, Tag, Terminal } from "../../parts/basics";
import { openDialog } from "../../parts/dialog";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { byCount, duration, number, phrase, sentence, t } from "../../words/language";
import { ClusterMap, type Links } from "./cluster-map";
import { CompareNodes, type Differing } from "./compare-nodes";
import { Drain, DrainState, Undrain } from "./drain";
import { doubtAbout, isUnready, Problems } from "./problems";

/** `nacre/admin/store`, as far as it is shown. */
interface Store {
  commitIndex?: number;
  holds?: Record<string, number>;
  disk: { slowestRoundMs: number; failing: string };
}

export interface MemberRow extends Member {
  /** Unknown if the node doesn't answer. */
  clients: number | undefined;
  diskFails: boolean;
  /** The longest time that one of the others has waited for this node's changes. */
  behindMs: number;
}

function rowsOf(status: Status, all?: AllNodes<Status>, own?: Links): MemberRow[] {
  const answers = new Map(answersOf(all).map(x => [x.node, x.answer]));
  return status.members.map(x => ({
    ...x,
    state: own?.members?.find(y => y.address === x.address)?.state ?? x.state,
    clients: (x.address === status.self ? status : answers.get(x.address))?.grpcConnections,
    diskFails: !!(x.address === status.self ? status : answers.get(x.address))?.disk.fails,
    behindMs: Math.max(
      0,
      ...[status, ...answers.values()]
        .flatMap(y => y.members)
        .filter(y => y.address === x.address)
        .map(y => y.lagMs ?? 0),
    ),
  }));
}

function Answer({ status, rows }: { status: Status; rows: MemberRow[] }) {
  const down = rows.filter(x => x.state === "DOWN").length;
  if (useConnection().isLost) return <>{t("The current status is unknown.")}</>;
  const doubt = doubtAbout(status);
  if (doubt && (isUnready(status) || status.mode === "standalone"))
    return <span class="fails">{doubt}</span>;
  if (status.mode === "standalone")
    return phrase(
      "{0} and running in standalone mode.",
      <span class="works">{t("The node is healthy")}</span>,
    );
  const lost = (
    <span class="fails">
      {phrase(
        byCount(down, "{0} of {1} nodes is down", "{0} of {1} nodes are down"),
        down,
        rows.length,
      )}
    </span>
  );
  if (status.problems.some(x => x.name === "no-leader"))
    return phrase(
      "{0}, so the cluster has lost quorum. Service discovery still works. Configurations and settings can't be changed.",
      lost,
    );
  if (down > 0)
    return phrase(
      "{0}. The remaining nodes have taken over. Restore the cluster before you stop another node.",
      lost,
    );
  const up = rows.filter(x => x.state === "UP").length;
  if (up < rows.length)
    return (
      <span class="warns">
        {sentence("{0} of {1} nodes in service. Don't stop another one.", up, rows.length)}
      </span>
    );
  if (doubt) return <span class="fails">{doubt}</span>;
  const differ = rows.some(x => (x.differingForMs ?? 0) > 10_000);
  const healthy = <span class="works">{phrase("All {0} nodes are healthy", rows.length)}</span>;
  return phrase(differ ? "{0}, but their data is out of sync." : "{0} and in sync.", healthy);
}

const stateOf = (x: Member) => {
  const states = {
    UP: <State kind="works">{t("up")}</State>,
    SUSPICIOUS: <State kind="warns">{t("unresponsive")}</State>,
    DOWN: <State kind="fails">{t("down")}</State>,
    DRAINED: <DrainState node={x.address} />,
  };
  return (
    <>
      {states[x.state]} {x.leader && <Tag>{t("Leader")}</Tag>}
    </>
  );
};

function Members({ rows, self }: { rows: MemberRow[]; self: string }) {
  const me = useMe();
  const works = (x: MemberRow) => x.state === "UP" || x.state === "DRAINED";
  return (
    <Table
      label={t("Nodes")}
      keyOf={x => x.address}
      rows={rows}
      columns={[
        { title: t("Node"), cell: x => <NodeLink address={x.address} /> },
        { title: t("Status"), phone: "side", cell: stateOf },
        {
          title: t("Clients"),
          kind: "number",
          cell: x => (x.clients === undefined ? "–" : number(x.clients)),
        },
        {
          title: t("Lag"),
          kind: "number",
          cell: x => (works(x) ? duration(x.behindMs) : "–"),
        },
        {
          title: t("Data"),
          cell: x =>
            !works(x) || x.diskFails ? (
              <State kind="gone">{t("unknown")}</State>
            ) : (x.differingForMs ?? 0) > 0 ? (
              <State kind="warns">
                {phrase("out of sync for {0}", duration(x.differingForMs!))}
              </State>
            ) : (
              <State kind="works">{t("in sync")}</State>
            ),
        },
        { title: t("Version"), phone: "none", cell: x => x.version },
        me.admin &&
          rows.length > 1 && {
            title: "",
            kind: "number",
            cell: x =>
              x.state === "DRAINED" ? (
                <AdminAct kind="tiny" onClick={() => openDialog(<Undrain node={x.address} />)}>
                  {t("Undrain…")}
                </AdminAct>
              ) : (
                x.state !== "DOWN" && (
                  <AdminAct
                    kind="tiny"
                    onClick={() =>
                      openDialog(<Drain node={x} others={rows.filter(y => y !== x)} self={self} />)
                    }
                  >
                    {t("Drain…")}
                  </AdminAct>
                )
              ),
          },
      ]}
    />
  );
}

const names: Record<string, () => string> = {
  configurations: () => t("Configurations"),
  namespaces: () => t("Namespaces"),
  servicesWithSettings: () => t("Services with settings"),
  instances: () => t("Persistent instances"),
};

function Replicated({ store }: { store: Store }) {
  return (
    <Section title={t("Replicated data")}>
      <dl class="figures">
        {store.commitIndex !== undefined && (
          <Figure name={t("Changes")}>{number(store.commitIndex)}</Figure>
        )}
        {Object.entries(names).map(
          ([key, name]) =>
            store.holds?.[key] !== undefined && (
              <Figure key={key} name={name()}>
                {number(store.holds[key])}
              </Figure>
            ),
        )}
        <Figure name={t("Slowest disk write")}>{duration(store.disk.slowestRoundMs)}</Figure>
      </dl>
      <p class="soft">
        {t("A change is acknowledged once a majority of nodes has written it to disk.")}
      </p>
    </Section>
  );
}

export const ClusterPage: Page = () => {
  const status = useLive<Status>("nacre/admin/status");
  const all = useLive<AllNodes<Status>>("nacre/admin/status", { node: "all" });
  const links = useLive<AllNodes<Links>>("nacre/admin/cluster", { node: "all" });
  // The other reads wait for a frozen node, and are then repeated late.
  const own = useLive<Links>("nacre/admin/cluster");
  const store = useLive<Store>("nacre/admin/store");
  const isCluster = status.answer?.mode === "cluster";
  const differs = status.answer?.members.some(x => (x.differingForMs ?? 0) > 0);
  const differing = useLive<Differing>(differs ? "nacre/admin/cluster/differing" : undefined);
  if (!status.answer) return <Waiting of={status} />;
  const rows = rowsOf(status.answer, all.answer, own.answer);
  const { problems } = status.answer;
  return (
    <>
      <Head title={t("Cluster")} answer={<Answer status={status.answer} rows={rows} />} />
      <div class="stack loose">
        <Members rows={rows} self={status.answer.self} />
        {problems.length > 0 && <Problems problems={problems} />}
      </div>
      <div class="halves">
        {isCluster && (
          <div>
            <ClusterMap members={rows} links={answersOf(links.answer)} />
            <p class="faint small">
              {t("Circles show the number of clients. Lines show the replication lag.")}
            </p>
          </div>
        )}
        <div class="stack loose">
          {isCluster && <CompareNodes differing={differing.answer} />}
          {store.answer && <Replicated store={store.answer} />}
        </div>
      </div>
      <Terminal commands={["nacre cluster", "nacre store"]} />
    </>
  );
};
