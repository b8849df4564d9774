/** The instances that a dialog changes. */
import type { Fields } from "../../../api/node";
import { optionsFor, quoted } from "../../../parts/basics";
import { plural } from "../../../words/language";
import type { Instance } from "../answers";
import { addressOf, fullName, type ServiceId } from "../names";
import { targetOf, type Target, type Wish } from "./overrides";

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

export const nameOf = ({ chosen }: Subject): string =>
  chosen.length === 1 ? addressOf(chosen[0]!) : plural(chosen.length, "instance");

export const scopeOf = (x: Subject): Fields =>
  isEverywhere(x)
    ? { everywhere: true, namespaceId: x.namespace }
    : { service: fullName(x.service), namespaceId: x.service.namespace };

/** Only taking an address offline also covers instances that the user has not seen. */
export const targetsOf = (x: Subject, wish: Wish): Target[] =>
  isEverywhere(x) && wish.enabled === false
    ? [{ scope: scopeOf(x), address: x.ip, seen: x.chosen }]
    : x.chosen.map(targetOf);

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
export function endingCommandsFor(x: Subject, reason?: string): string[] {
  const end = reason === undefined ? "" : ` --reason ${quoted(reason)}`;
  if (isEverywhere(x))
    return [
      `nacre overrides --clear ${x.ip}${end}${x.namespace === undefined ? "" : ` -n ${quoted(x.namespace)}`}`,
    ];
  const { namespace, group, name } = x.service;
  return x.chosen
    .slice(0, commandsMax)
    .map(
      y =>
        `nacre overrides ${quoted(name)} --clear ${addressOf(y)}${end}${optionsFor(namespace, group)}`,
    );
}
