/** The instances that a dialog changes. */
import { optionsFor, quoted } from "../../../parts/basics";
import type { Instance } from "../answers";
import { addressOf, type ServiceId } from "../names";
import { targetOf, wishFor, type Target, type Wish } from "./overrides";

/** Some instances of a service. */
export interface Chosen {
  service: ServiceId;
  chosen: Instance[];
  /** The known instances of the service, and their real number. */
  all: Instance[];
  found: number;
}

/** All instances at an address. */
export interface Everywhere {
  ip: string;
  /** Undefined: in all namespaces. */
  namespace: string | undefined;
  chosen: Instance[];
}

export type Subject = Chosen | Everywhere;

export const isEverywhere = (x: Subject): x is Everywhere => "ip" in x;

/**
 * An instance has one reason and one end for its whole override. They stay when it goes online
 * again, and while it stays offline: otherwise, a short change of the weight would put it online.
 */
export function keepsTerms({ override, reported }: Instance, wish: Wish): boolean {
  if (!override) return false;
  return wish.enabled === undefined ? !override.enabled : wish.enabled && reported.enabled;
}

export function targetsOf(x: Subject, wish: Wish | undefined): Target[] {
  if (isEverywhere(x) && !wish?.enabled) return [{ address: x.ip, namespace: x.namespace }];
  return x.chosen.map(y => {
    const kept = wish && keepsTerms(y, wish) ? wishFor(y.override!) : undefined;
    return { ...targetOf(y), terms: kept && { reason: kept.reason, for: kept.for } };
  });
}

/** Longer lists of commands are cut off. */
const commandsMax = 3;

/**
 * The commands that do the same for each instance.
 * @param rest follows the address, such as the weight
 */
export function commandsFor(x: Subject, name: string, rest = ""): string[] {
  const end = rest && ` ${rest}`;
  if (isEverywhere(x)) {
    const where = x.namespace === undefined ? "" : ` -n ${quoted(x.namespace)}`;
    return [`nacre ${name} --everywhere ${x.ip}${end}${where}`];
  }
  const { namespace, group, name: service } = x.service;
  return x.chosen
    .slice(0, commandsMax)
    .map(
      y => `nacre ${name} ${quoted(service)} ${addressOf(y)}${end}${optionsFor(namespace, group)}`,
    );
}

/** `nacre overrides` with the option that ends changes. */
export function endingCommandsFor(x: Subject): string[] {
  if (isEverywhere(x))
    return [
      `nacre overrides --clear ${x.ip}${x.namespace === undefined ? "" : ` -n ${quoted(x.namespace)}`}`,
    ];
  const { namespace, group, name } = x.service;
  return x.chosen
    .slice(0, commandsMax)
    .map(
      y => `nacre overrides ${quoted(name)} --clear ${addressOf(y)}${optionsFor(namespace, group)}`,
    );
}
