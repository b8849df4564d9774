/** Changes that name the versions that the user has seen. The node compares them. */
import { sentence } from "../words/language";
import { Refusal, sendChange, valueOf, type Fields, type Method } from "./node";

export class Conflict extends Error {
  constructor(name: string) {
    super(sentence("Someone else has changed {0}, so nothing was changed.", name));
  }
}

/** For `catch`: gives the node's answer for a conflict the name of what has changed. */
export const asConflict =
  (name: string) =>
  (failed: unknown): never => {
    throw failed instanceof Refusal && failed.isConflict ? new Conflict(name) : failed;
  };

/** What the user has seen: the name for a conflict, and the versions of what exists. */
export interface Seen {
  name: string;
  versions: readonly (string | null | undefined)[];
}

/** Like `change`, but throws a `Conflict` after somebody else's change. `after` is for an undo. */
export async function changeSeen<T = unknown>(
  method: Method,
  path: string,
  fields: Fields,
  { name, versions }: Seen,
): Promise<{ value: T; after: Seen | undefined }> {
  const ifVersion = [...new Set(versions.filter(Boolean))].join() || "none";
  const response = await sendChange(method, path, { ...fields, ifVersion }).catch(asConflict(name));
  const after = response.headers.get("Nacre-Version");
  return {
    value: valueOf<T>(await response.json()),
    after: after ? { name, versions: [after] } : undefined,
  };
}
