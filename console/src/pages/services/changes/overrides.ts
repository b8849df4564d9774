/** Changes what operators set for instances, and the way back. */
import { get, pathOf, send, type Fields } from "../../../api/node";
import { asConflict } from "../../../api/unchanged";
import { merged } from "../../../parts/rebase";
import type { Instance, Metadata, OverridePart, Why } from "../answers";
import { partsOf } from "../names";

export const overridesPath = "nacre/admin/overrides";

/** Instances that one request changes. */
export interface Target {
  /** A service, or all of them. */
  scope: Fields;
  /** `ip` or `ip:port` */
  address: string;
  cluster?: string | undefined;
  seen: Instance[];
}

/** Without `enabled`, `weight` and `metadata`, it ends `part`, or the whole override. */
export interface Wish {
  enabled?: boolean;
  weight?: number;
  /** Keys that the user has not changed stay as each instance has them. */
  metadata?: { shown: Metadata; typed: Metadata };
  part?: "offline";
  reason?: string;
  /** Such as `1h`. Undefined: until somebody ends it. */
  for?: string | undefined;
}

/** What a change does to one service. */
export interface Effect {
  namespaceId: string;
  service: string;
  /** `ip:port:cluster` */
  instances: string[];
  availableBefore: number;
  availableAfter: number;
  protectThreshold: number;
  reachesProtection: boolean;
  /** The override disables an instance, although the wish doesn't ask for that. */
  staysOffline?: boolean;
  /** Missing in previews. */
  undo?: object[];
}

export interface Answer {
  services: Effect[];
}

export const targetOf = (x: Instance): Target => {
  const { address, cluster } = partsOf(x.instance);
  return { scope: { service: x.service, namespaceId: x.namespaceId }, address, cluster, seen: [x] };
};

/** The parts that a wish replaces or ends. */
export const replacedBy = (wish: Wish, { override }: Instance): OverridePart[] =>
  (override?.parts ?? []).filter(({ part, reason }) => {
    if (wish.enabled) return part === "offline" || part === "online";
    if (wish.enabled === false || wish.part) return part === "offline" && reason === wish.reason;
    if (wish.metadata) return part === "metadata";
    return wish.weight === undefined || part === "weight";
  });

export const methodOf = (x: Wish) =>
  (x.enabled ?? x.weight ?? x.metadata) === undefined ? "DELETE" : "PUT";

export function requestOf({ scope, address, cluster, seen }: Target, wish: Wish): Fields {
  const { metadata: x } = wish;
  const metadata = x && merged(x.shown, x.typed, seen[0]!.override?.metadata ?? {});
  return { ...scope, instance: address, cluster, ...wish, metadata: JSON.stringify(metadata) };
}

async function instancesOf({ scope, address, cluster }: Target): Promise<Instance[]> {
  const why = await get<Why>("nacre/admin/why", { ...scope, instance: address });
  return why.instances.filter(x => !cluster || partsOf(x.instance).cluster === cluster);
}

/** Puts the instances of the targets, as they are now, into `old`. Undefined if all are gone. */
export async function readAgain<S>(old: S, targets: Target[]): Promise<S | undefined> {
  const chosen = (await Promise.all(targets.map(instancesOf))).flat();
  return chosen.length > 0 ? { ...old, chosen } : undefined;
}

/** Takes back all of the changes, or none. */
export function undoAll(name: string, scope: Fields, answers: Answer[]): Promise<unknown> {
  const steps = answers
    .flatMap(x => x.services)
    .flatMap(({ namespaceId, service, undo = [] }) =>
      undo.map(x => ({ ...x, namespaceId, service })),
    );
  const path = pathOf(`${overridesPath}/undo`, scope);
  return send("POST", path, { body: JSON.stringify(steps) }).catch(asConflict(name));
}

// --- several instances ---

/** One effect for each service, in which the changes of several instances are added up. */
export function together(answers: Answer[]): Effect[] {
  const all = new Map<string, Effect>();
  for (const x of answers.flatMap(y => y.services)) {
    const key = `${x.namespaceId}@@${x.service}`;
    const known = all.get(key);
    all.set(
      key,
      known
        ? {
            ...known,
            instances: [...known.instances, ...x.instances],
            availableAfter: Math.max(
              0,
              known.availableAfter + x.availableAfter - x.availableBefore,
            ),
            reachesProtection: known.reachesProtection || x.reachesProtection,
            staysOffline: Boolean(known.staysOffline) || Boolean(x.staysOffline),
          }
        : x,
    );
  }
  return [...all.values()];
}
