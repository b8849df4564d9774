/** Changes what operators set for instances, and the way back. */
import { change, get, type Fields } from "../../../api/node";
import { requireUnchanged } from "../../../api/unchanged";
import type { Instance, Metadata, Override } from "../answers";
import { addressOf, fullName, partsOf, serviceOf, type ServiceId } from "../names";

/** Instances that one request changes. */
export interface Target {
  /** Undefined: all services. */
  service?: ServiceId | undefined;
  /** Without a service: only this namespace. */
  namespace?: string | undefined;
  /** `ip` or `ip:port` */
  address: string;
  cluster?: string | undefined;
  /** Replaces the reason and the end of the wish. */
  terms?: Wish | undefined;
}

export interface Wish {
  enabled?: boolean;
  weight?: number;
  metadata?: Metadata;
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
  /** The end of an earlier change, if the new one has none. */
  removedEnd?: number;
  /** The override disables an instance, although the wish doesn't ask for that. */
  staysOffline?: boolean;
}

interface Answer {
  services: Effect[];
}

export const targetOf = (x: Instance): Target => {
  const { address, cluster } = partsOf(x.instance);
  return { service: serviceOf(x), address, cluster };
};

/** @param wish undefined ends all changes of the instances */
export function send(target: Target, wish: Wish | undefined, more: Fields = {}): Promise<Answer> {
  const { service, namespace, address, cluster } = target;
  return change<Answer>(wish ? "PUT" : "DELETE", "nacre/admin/overrides", {
    ...(service
      ? { service: fullName(service), namespaceId: service.namespace }
      : { everywhere: true, namespaceId: namespace }),
    instance: address,
    cluster,
    ...wish,
    ...target.terms,
    metadata: wish?.metadata && JSON.stringify(wish.metadata),
    ...more,
  });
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
            removedEnd: Math.max(known.removedEnd ?? 0, x.removedEnd ?? 0),
          }
        : x,
    );
  }
  return [...all.values()];
}

interface Step {
  target: Target;
  wish: Wish | undefined;
}

export interface Outcome {
  effects: Effect[];
  failures: { address: string; why: string }[];
}

/** Sends one request after the other. Throws only if all of them fail. */
async function run(steps: Step[]): Promise<Outcome> {
  const answers: Answer[] = [];
  const failures: Outcome["failures"] = [];
  let first: Error | undefined;
  for (const { target, wish } of steps)
    try {
      answers.push(await send(target, wish));
    } catch (failed) {
      const error = failed as Error;
      first ??= error;
      failures.push({ address: target.address, why: error.message });
    }
  if (answers.length === 0 && first) throw first;
  return { effects: inOrder(answers), failures };
}

/** Changes all targets, unless the overrides of the instances are not those that the user has seen. */
export async function apply(
  targets: Target[],
  wish: Wish | undefined,
  seen: Instance[],
): Promise<Outcome & { undo: () => Promise<Outcome> }> {
  const isOneService = new Set(targets.map(x => JSON.stringify(x.service))).size === 1;
  const read = () => readOverrides(isOneService ? targets[0]!.service : undefined);
  const before = await read();
  for (const x of seen) {
    const now = before.get(keyOf(x.namespaceId, x.service, x.instance));
    if (now) requireUnchanged(addressOf(x), valuesOf(x.override), valuesOf(now));
  }
  const outcome = await run(targets.map(target => ({ target, wish })));
  // It is done, whatever happens to this read.
  const after = await read().catch(() => undefined);
  const undo = async () => {
    const now = await read();
    for (const { namespaceId, service, instances } of outcome.effects)
      for (const x of instances) {
        const key = keyOf(namespaceId, service, x);
        requireUnchanged(partsOf(x).address, valuesOf(after?.get(key)), valuesOf(now.get(key)));
      }
    return run(stepsBack(outcome.effects, before));
  };
  return { ...outcome, undo };
}

const valuesOf = (x: Override | null | undefined) => (x ? [x.enabled, x.weight, x.metadata] : []);

/** The same for changes that are done: each answer starts where the one before has ended. */
function inOrder(answers: Answer[]): Effect[] {
  const all = new Map<string, Effect>();
  for (const x of answers.flatMap(y => y.services)) {
    const key = `${x.namespaceId}@@${x.service}`;
    const known = all.get(key);
    all.set(key, {
      ...x,
      availableBefore: known?.availableBefore ?? x.availableBefore,
      instances: [...(known?.instances ?? []), ...x.instances],
    });
  }
  return [...all.values()];
}

// --- the way back ---

/** By namespace, service and instance. */
type Overrides = ReadonlyMap<string, Override>;

const keyOf = (namespace: string, service: string, instance: string) =>
  `${namespace}@@${service}@@${instance}`;

/** Reads the present overrides from the node, because a paused page shows old ones. */
async function readOverrides(service: ServiceId | undefined): Promise<Overrides> {
  const limit = 10_000;
  const all = new Map<string, Override>();
  for (let offset = 0, found = 1; offset < found; offset += limit) {
    const page = await get<{
      overrides: (Override & { namespaceId: string; service: string; instance: string })[];
      found: number;
    }>("nacre/admin/overrides", {
      service: service && fullName(service),
      namespaceId: service?.namespace,
      offset,
      limit,
    });
    for (const x of page.overrides) all.set(keyOf(x.namespaceId, x.service, x.instance), x);
    found = page.found;
  }
  return all;
}

/** Gives each changed instance its earlier override back, with reason and end. */
const stepsBack = (effects: Effect[], before: Overrides): Step[] =>
  effects.flatMap(({ namespaceId, service, instances }) =>
    instances.map(instance => {
      const { address, cluster } = partsOf(instance);
      return {
        target: { service: serviceOf({ namespaceId, service }), address, cluster },
        wish: wishFor(before.get(keyOf(namespaceId, service, instance))),
      };
    }),
  );

/** The request that sets an earlier override again. Undefined if there was none, or it has ended. */
export function wishFor(x: Override | undefined): Wish | undefined {
  if (!x) return undefined;
  const { enabled, weight, metadata, reason, until } = x;
  const secondsLeft = until && Math.round((until - Date.now()) / 1000);
  if (secondsLeft !== null && secondsLeft <= 0) return undefined;
  return {
    enabled,
    weight,
    metadata,
    reason,
    for: secondsLeft === null ? undefined : `${secondsLeft}s`,
  };
}
