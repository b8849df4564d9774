/** Whether all nodes have the same instances. */
import { useLive } from "../../api/live";
import { useMe } from "../../api/me";
import { NodeLink, Section, State } from "../../parts/basics";
import { Table, type Column } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, sentence, t } from "../../words/language";
import type { Why } from "./answers";
import { fullName, type ServiceId } from "./names";

interface Side {
  state: string;
  count: number;
  instances: string[];
}

interface Difference {
  client: string;
  /** Whether it registers over a gRPC connection. */
  connection: boolean;
  here?: Side;
  there?: Side;
}

interface ComparedNode {
  node: string;
  answered: boolean;
  equal?: boolean;
  records?: number;
  differences?: Difference[];
  differencesLeftOut?: number;
}

/** `nacre/admin/cluster/diff` */
interface Comparison {
  mode: "cluster" | "standalone";
  equal: boolean;
  self: string;
  records: number;
  nodes: ComparedNode[];
}

export function NodesPart({ service, why }: { service: ServiceId; why: Why }) {
  const me = useMe();
  const comparison = useLive<Comparison>("nacre/admin/cluster/diff", {
    service: fullName(service),
    namespaceId: service.namespace,
  });
  const { answer } = comparison;
  if (!answer) return <Waiting of={comparison} />;
  if (answer.mode === "standalone")
    return <p>{t("This node runs in standalone mode, so there is nothing to compare.")}</p>;
  if (why.instances.some(x => !x.ephemeral))
    return (
      <p>{t("Persistent instances are replicated by Raft, so they are the same on all nodes.")}</p>
    );
  const self: ComparedNode = {
    node: answer.self || me.self,
    answered: true,
    equal: true,
    records: answer.records,
  };
  return (
    <section class="stack" aria-label={t("Nodes")}>
      <p>
        <Result of={answer} />
      </p>
      <Table
        label={t("Nodes")}
        columns={columns(self.node)}
        rows={[self, ...answer.nodes]}
        keyOf={x => x.node}
      />
      {answer.nodes
        .filter(x => x.differences?.length)
        .map(x => (
          <Differences key={x.node} of={x} self={self.node} />
        ))}
    </section>
  );
}

function Result({ of: { equal, nodes } }: { of: Comparison }) {
  const all = nodes.length + 1;
  const silent = nodes.filter(x => !x.answered).length;
  if (equal)
    return <State kind="works">{sentence("All {0} nodes have the same instances.", all)}</State>;
  if (nodes.some(x => x.answered && !x.equal))
    return (
      <State kind="warns">
        {t("The nodes are out of sync. A few seconds of lag are normal under load.")}
      </State>
    );
  return (
    <State kind="warns">
      {sentence("Only {0} of {1} nodes responded. No differences were found.", all - silent, all)}
    </State>
  );
}

const columns = (self: string): Column<ComparedNode>[] => [
  { title: t("Node"), cell: x => <NodeLink address={x.node} /> },
  {
    title: t("Status"),
    phone: "side",
    cell: x =>
      !x.answered ? (
        <State kind="fails">{t("no answer")}</State>
      ) : x.node === self ? (
        <State kind="works">{t("this node")}</State>
      ) : x.equal ? (
        <State kind="works">{t("in sync")}</State>
      ) : (
        <State kind="warns">{t("differs")}</State>
      ),
  },
  {
    title: t("Clients with instances"),
    kind: "number",
    cell: x => (x.records === undefined ? "–" : number(x.records)),
  },
];

/** What a node has, compared with the one that answers. */
function Differences({ of: x, self }: { of: ComparedNode; self: string }) {
  const nameOf = (side: Side | undefined) =>
    side ? `${t(side.state)}: ${side.instances.join(", ")}` : t("none");
  return (
    <Section title={sentence("Differences on {0}", x.node)}>
      <Table
        label={sentence("Differences on {0}", x.node)}
        columns={[
          { title: t("Client"), cell: y => <code>{y.client}</code> },
          { title: self, phone: "whole", cell: y => nameOf(y.here) },
          { title: x.node, phone: "whole", cell: y => nameOf(y.there) },
        ]}
        rows={x.differences!}
        keyOf={y => `${y.client}${y.connection}`}
      />
      {!!x.differencesLeftOut && (
        <p class="soft">{sentence("{0} more not shown.", number(x.differencesLeftOut))}</p>
      )}
    </Section>
  );
}
