/** The actors of a node as a tree, with their messages per second. */
import { isInTrouble, shortName, type Actor } from "./actor";

/** All actors of one kind below the same parent, if there are too many to list. */
interface Group {
  parent: number;
  kind: string;
  count: number;
  messagesHandled: number;
}

/** `nacre/admin/actors/tree` */
export interface ActorAnswer {
  at: number;
  count: number;
  actors: Actor[];
  groups: Group[];
}

/** An actor, or the rest of a group. */
export interface Part {
  key: string;
  actor: Actor | undefined;
  kind: string;
  /** The name below the parent. Empty if the kind says it all. */
  name: string;
  /** True for services and connections, whose names need the whole row. */
  isInGroup: boolean;
  /** Number of actors. */
  count: number;
  /** Messages per second. Unknown before the second answer. */
  rate: number | undefined;
  children: Part[];
}

const keyOf = (x: Actor) => `actor ${x.id}`;
const keyOfRest = (x: Group) => `rest ${x.parent} ${x.kind}`;

/** Messages by the key of the part, where they are known. */
function handledBy(answer: ActorAnswer): Map<string, number> {
  const result = new Map(
    answer.actors.filter(x => !isInTrouble(x)).map(x => [keyOf(x), x.messagesHandled]),
  );
  for (const x of answer.groups) {
    const listed = answer.actors.filter(y => y.parent === x.parent && y.kind === x.kind);
    if (listed.some(isInTrouble)) continue;
    const known = listed.reduce((sum, y) => sum + y.messagesHandled, 0);
    result.set(keyOfRest(x), Math.max(0, x.messagesHandled - known));
  }
  return result;
}

export function treeOf(answer: ActorAnswer, before: ActorAnswer | undefined): Part | undefined {
  const now = handledBy(answer);
  const earlier = before && handledBy(before);
  const seconds = before ? (answer.at - before.at) / 1000 : 0;
  const rateOf = (key: string) => {
    const known = earlier?.get(key);
    return known === undefined || !now.has(key) || seconds <= 0
      ? undefined
      : Math.max(0, (now.get(key)! - known) / seconds);
  };
  const partOf = (x: Actor, above: string): Part => {
    const name = shortName(x.key);
    return {
      key: keyOf(x),
      actor: x,
      kind: x.kind,
      name: name === above ? "" : name,
      isInGroup: answer.groups.some(y => y.parent === x.parent && y.kind === x.kind),
      count: 1,
      rate: rateOf(keyOf(x)),
      children: [
        ...answer.actors.filter(y => y.parent === x.id && y.id !== x.id).map(y => partOf(y, name)),
        ...answer.groups.filter(y => y.parent === x.id).flatMap(restOf),
      ],
    };
  };
  const restOf = (x: Group): Part[] => {
    const listed = answer.actors.filter(y => y.parent === x.parent && y.kind === x.kind).length;
    if (x.count <= listed) return [];
    const key = keyOfRest(x);
    return [
      {
        key,
        actor: undefined,
        kind: x.kind,
        name: "",
        isInGroup: true,
        count: x.count - listed,
        rate: rateOf(key),
        children: [],
      },
    ];
  };
  const ids = new Set(answer.actors.map(x => x.id));
  // The root is the oldest actor. A stuck one has no parent either if its supervisor is silent.
  const [root, ...orphans] = answer.actors
    .filter(x => !ids.has(x.parent) || x.parent === x.id)
    .sort((a, b) => a.id - b.id)
    .map(x => partOf(x, ""));
  return root && { ...root, children: [...orphans, ...root.children] };
}

/** Messages per second of a part and everything below it. */
export const busy = (x: Part): number => x.children.reduce((sum, y) => sum + busy(y), x.rate ?? 0);

export const allParts = (x: Part): Part[] => [x, ...x.children.flatMap(allParts)];
