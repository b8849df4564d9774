/** Who listens to a configuration, on all nodes. */
import type { Known } from "../../api/live";
import { answersOf, completeAnswersOf, missingOf, type AllNodes } from "../../api/node";
import {
  fullName,
  type ConfigKey,
  type ConfigState,
  type Counts,
  type GrayVersion,
  type Listener,
  type Listening,
} from "./model";

/** The parameters of `nacre/admin/configs` for all nodes. */
export const stateFields = (key: ConfigKey) => ({
  key: fullName(key),
  namespaceId: key.namespace,
  node: "all",
});

export interface Client extends Listener {
  node: string;
  /** Stays the same while the client waits. */
  id: string;
}

export interface Everywhere {
  clients: Client[];
  grayVersions: GrayVersion[];
  /** Nodes whose clients are not in the list. */
  missing: string[];
}

export function everywhere({ answer }: Known<AllNodes<ConfigState>>): Everywhere | undefined {
  if (!answer) return undefined;
  const nodes = answersOf(answer);
  const seen = new Map<string, number>();
  const clients = nodes.flatMap(({ node, answer: { listeners } }) =>
    listeners.map(x => {
      const name = `${node} ${x.connection ?? `${x.ip} ${x.tag}`}`;
      const count = seen.get(name) ?? 0; // programs behind one address can poll at the same time
      seen.set(name, count + 1);
      return { ...x, node, id: `${name} ${count}` };
    }),
  );
  return {
    clients,
    grayVersions: nodes[0]?.answer.grayVersions ?? [],
    missing: missingOf(answer),
  };
}

const keys = ["clients", "late", "gray"] as const;

const sum = (all: (Counts | undefined)[]): Counts =>
  Object.fromEntries(
    keys.map(key => [
      key,
      all.some(x => x?.[key] == null) ? null : all.reduce((n, x) => n + x![key]!, 0),
    ]),
  ) as unknown as Counts;

/** The numbers of all nodes together: those of the namespace, and of each configuration. */
export function added(answer: AllNodes<Listening> | undefined): Listening | undefined {
  const nodes = completeAnswersOf(answer);
  if (!nodes?.length) return undefined;
  return {
    total: sum(nodes.map(x => x.total)),
    configs: nodes[0]!.configs.map((_, i) => sum(nodes.map(x => x.configs[i]))),
  };
}
