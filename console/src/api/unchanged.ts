/** Protects changes whose calls can't name the version that they replace. */
import { sentence } from "../words/language";

export class Conflict extends Error {
  constructor(name: string) {
    super(sentence("Someone else has changed {0}, so nothing was changed.", name));
  }
}

/** Throws if the current value is not the one that the user has seen. */
export function requireUnchanged(name: string, seen: unknown, current: unknown): void {
  if (JSON.stringify(seen) !== JSON.stringify(current)) throw new Conflict(name);
}
