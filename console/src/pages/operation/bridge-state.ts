/** What all nodes together do for one bridge to Nacos. */
import { answersOf, type AllNodes } from "../../api/node";
import { sentence } from "../../words/language";

interface Difference {
  namespaceId: string;
  /** With the group, as in `group@@name`. */
  service: string;
  instance: string;
  what: string;
}

/** A configuration that was changed on both sides, with the md5 of both versions. */
export interface Conflict {
  namespaceId: string;
  groupName: string;
  dataId: string;
  nacre: string;
  nacos: string;
}

/** `nacre/admin/bridges` */
export interface Bridges {
  bridges: {
    name: string;
    servers: string[];
    paused: boolean;
    services: {
      problem: string;
      fromNacos: number;
      toNacos: number;
      waitingLists: number;
      waitingPublications: number;
      delayMs: number;
      doubtfulRemovals: { instances: number }[];
      refused: { instance: string; why: string }[];
      rejected: string[];
      comparison: { found: number; ageMs: number; differences: Difference[] } | null;
    } | null;
    /** Only from the node that copies them. */
    configurations: {
      equal: number;
      waiting: number;
      ageMs: number | null;
      problem: string;
      conflicts: Conflict[];
    } | null;
  }[];
}

export interface BridgeState {
  name: string;
  servers: string[];
  isPaused: boolean;
  fromNacos: number;
  toNacos: number;
  /** Lists and publications that are still to be copied. */
  waiting: number;
  /** How long changes take until Nacos has them. 0 if there were none lately. */
  delayMs: number;
  /** Copies that Nacos no longer lists, and that may have to go. */
  held: number;
  /** The age of the older comparison, of services or configurations. Undefined if one is missing. */
  ageMs: number | undefined;
  /** The nodes that have copies which wait. */
  holdingNodes: string[];
  found: number;
  differences: Difference[];
  equalConfigurations: number | undefined;
  conflicts: Conflict[];
  problems: string[];
}

/** Comparisons are at most five minutes apart. */
const ageMsMax = 360_000;

export const isCompared = (x: BridgeState): boolean => x.ageMs !== undefined && x.ageMs <= ageMsMax;

/** Whether a recent comparison has found the same on both sides, and nothing is left to copy. */
export const isInSync = (x: BridgeState): boolean =>
  !x.isPaused &&
  isCompared(x) &&
  x.problems.length + x.conflicts.length + x.held + x.waiting + x.found === 0;

const sum = (all: number[]): number => all.reduce((x, y) => x + y, 0);

export function bridgesOf(all: AllNodes<Bridges> | undefined): BridgeState[] {
  const answers = answersOf(all).flatMap(x =>
    x.answer.bridges.map(bridge => ({ node: x.node, bridge })),
  );
  return [...new Set(answers.map(x => x.bridge.name))].map(name => {
    const parts = answers.filter(x => x.bridge.name === name);
    const services = parts.flatMap(x => x.bridge.services ?? []);
    const comparisons = services.flatMap(x => x.comparison ?? []);
    const configurations = parts.flatMap(x => x.bridge.configurations ?? []);
    const { servers, paused } = parts[0]!.bridge;
    return {
      name,
      servers,
      isPaused: paused,
      fromNacos: sum(services.map(x => x.fromNacos)),
      toNacos: sum(services.map(x => x.toNacos)),
      waiting:
        sum(services.map(x => x.waitingLists + x.waitingPublications)) +
        sum(configurations.map(x => x.waiting)),
      delayMs: Math.max(0, ...services.map(x => x.delayMs)),
      held: sum(services.flatMap(x => x.doubtfulRemovals).map(x => x.instances)),
      ageMs:
        comparisons.length > 0 && configurations.some(x => x.ageMs !== null)
          ? Math.max(...[...comparisons, ...configurations].map(x => x.ageMs ?? 0))
          : undefined,
      holdingNodes: parts.filter(x => x.bridge.services?.doubtfulRemovals.length).map(x => x.node),
      found: sum(comparisons.map(x => x.found)),
      differences: comparisons.flatMap(x => x.differences),
      equalConfigurations: configurations[0]?.equal,
      conflicts: configurations.flatMap(x => x.conflicts),
      problems: [
        ...parts.flatMap(({ node, bridge }) =>
          bridge.services?.problem ? [`${node}: ${bridge.services.problem}`] : [],
        ),
        ...services
          .flatMap(x => x.refused)
          .map(x => sentence("Nacos rejects {0}: {1}", x.instance, x.why)),
        ...services.flatMap(x => x.rejected).map(x => sentence("nacre can't store {0}", x)),
        ...configurations.flatMap(x => x.problem || []),
      ],
    };
  });
}
