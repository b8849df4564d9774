/** Which addresses a rollout reaches next: one, a quarter, and then all. */
import { rolloutName } from "../../api/answers";
import type { Listener } from "./model";

const addressesMax = 1_000;

/** The node refuses other addresses. Clients can claim any text as theirs. */
const isAddress = (x: string): boolean => /^[A-Za-z0-9:][A-Za-z0-9.:_%-]{0,63}$/.test(x);

/** The listeners of each address, without those that keep another gray version. */
export function byAddress<T extends Listener>(all: T[]): Map<string, T[]> {
  const found = new Map<string, T[]>();
  for (const x of all) {
    if (x.grayVersion && x.grayVersion !== rolloutName) continue;
    if (!found.has(x.ip)) found.set(x.ip, []);
    found.get(x.ip)!.push(x);
  }
  return found;
}

/** Differs between rollouts, so that the same application isn't always the first. */
function rankOf(id: number, address: string): number {
  let hash = 0;
  for (const x of `${id} ${address}`) {
    hash = Math.imul(hash ^ x.charCodeAt(0), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash;
}

/** The addresses to add. Empty if no listener can be selected. */
export function nextStep(id: number, chosen: string[], listening: string[]): string[] {
  const usable = listening.filter(isAddress);
  if (usable.length === 0) return [];
  const has = new Set(chosen);
  const others = usable.filter(x => !has.has(x));
  // An address that no longer listens has tested nothing, so another one takes its place.
  const reached = usable.length - others.length;
  const wanted = reached === 0 ? 1 : Math.ceil(usable.length / 4);
  const count = Math.min(wanted - reached, addressesMax - chosen.length);
  if (count <= 0) return ["*"];
  return others.sort((a, b) => rankOf(id, a) - rankOf(id, b)).slice(0, count);
}
