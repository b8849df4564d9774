/** The actors of a node as a tree, with their messages per second. */

export interface Actor {
  id: number;
  parent: number;
  kind: string;
  key: string;
  summary: string;
  messagesHandled: number;
  mailboxLength: number;
  restarts: number;
  lastFailure: string;
  lastFailureAt?: number | null;
  ageMs: number;
}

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
  /** Number of actors. */
  count: number;
  handled: number;
  /** Messages per second. Unknown before the second answer. */
  rate: number;
  children: Part[];
}

const keyOf = (x: Actor) => `actor ${x.id}`;
const keyOfRest = (x: Group) => `rest ${x.parent} ${x.kind}`;

/** Services are `namespace@@group@@name`, those of Dubbo have a package, and nodes the usual port. */
const shortName = (key: string) =>
  key
    .split("@@")
    .at(-1)!
    .replace(/^(?:providers|consumers):(?:\w+\.)+/, "")
    .replace(/:8848$/, "");

/** Messages by the key of the part. */
function handledBy(answer: ActorAnswer): Map<string, number> {
  const result = new Map(answer.actors.map(x => [keyOf(x), x.messagesHandled]));
  for (const x of answer.groups) {
    const listed = answer.actors.filter(y => y.parent === x.parent && y.kind === x.kind);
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
    return known === undefined || seconds <= 0 ? 0 : Math.max(0, (now.get(key)! - known) / seconds);
  };
  const partOf = (x: Actor, above: string): Part => {
    const name = shortName(x.key);
    return {
      key: keyOf(x),
      actor: x,
      kind: x.kind,
      name: name === above ? "" : name,
      count: 1,
      handled: x.messagesHandled,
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
        count: x.count - listed,
        handled: now.get(key)!,
        rate: rateOf(key),
        children: [],
      },
    ];
  };
  const ids = new Set(answer.actors.map(x => x.id));
  const root = answer.actors.find(x => !ids.has(x.parent) || x.parent === x.id);
  return root && partOf(root, "");
}

/** Messages per second of a part and everything below it. */
export const busy = (x: Part): number => x.children.reduce((sum, y) => sum + busy(y), x.rate);

export const allParts = (x: Part): Part[] => [x, ...x.children.flatMap(allParts)];
