/** Changes of configurations. Nothing that the user hasn't seen is overwritten. */
import type { Fields, Method } from "../../api/node";
import { changeSeen, Conflict, type Seen } from "../../api/unchanged";
import { sentence } from "../../words/language";
import type { Proposal } from "../review/proposals";
import { fieldsOf, type ConfigKey } from "./model";

/** Who sees a version: everybody, or the clients of a gray version. */
export type Audience =
  { kind: "all" } | { kind: "addresses"; clients: string } | { kind: "tag"; tag: string };

/** What the user selects for a new version. */
export type Target = Audience & { isInSteps?: boolean };

export const grayNameOf = (x: Audience): string =>
  x.kind === "all" ? "" : x.kind === "tag" ? `tag_${x.tag}` : "beta";

export const tagOf = (grayName: string): string => grayName.replace(/^tag_/, "");

/** The gray release or the rollout of a dialog no longer exists. */
export class Ended extends Conflict {
  constructor({ dataId }: ConfigKey, message: string) {
    super(dataId);
    this.message = message;
  }
}

/** Sends a change with the versions that it is based on. */
export const sendSeen = <T>(method: Method, path: string, x: Proposal, more?: Fields) =>
  changeSeen<T>(
    method,
    path,
    { ...fieldsOf(x.key), ...x.fields, ...more },
    { name: x.key.dataId, versions: [...x.versions, ...(x.gray ?? []).map(y => y.version)] },
  );

/** A change that the node has made. */
export interface Made {
  key: ConfigKey;
  /** Its number in the history, if it has an entry. */
  change?: number | null;
  after: Seen | undefined;
  /** The clients of a beta version that it has replaced, which the history doesn't keep. */
  betaIps?: string | undefined;
}

/** Makes a change without a review. */
export async function make(call: string, x: Proposal, more?: Fields): Promise<Made> {
  const { value, after } = await (call === "remove"
    ? sendSeen<Pick<Made, "change">>("DELETE", "nacre/admin/configs", x, more)
    : sendSeen<Pick<Made, "change">>("POST", `nacre/admin/${call}`, x, more));
  const betaIps = x.gray?.find(y => y.name === "beta")?.clients;
  return { key: x.key, change: value.change, after, betaIps };
}

/** Sends one call for each configuration. A conflict only skips its own. */
export async function sendEach<T extends { key: ConfigKey }, Answer>(
  all: T[],
  send: (x: T) => Promise<Answer>,
): Promise<{ done: Answer[]; complaint: string }> {
  const done: Answer[] = [];
  const skipped: string[] = [];
  let failure = "";
  for (const x of all)
    try {
      done.push(await send(x));
    } catch (failed) {
      if (failed instanceof Conflict && all.length > 1) skipped.push(x.key.dataId);
      else if (done.length === 0) throw failed;
      else failure = (failed as Error).message;
      if (failure) break; // the others would fail too
    }
  const names = skipped.join(", ");
  const note = names && sentence("Skipped, because someone else has changed them: {0}", names);
  return { done, complaint: `${failure} ${note}`.trim() };
}

/** The way back from these changes, if there is one. */
export function undoOf(...made: Made[]): (() => Promise<void>) | undefined {
  const all = made.filter(x => x.change && x.after);
  if (all.length === 0) return undefined;
  return async () => {
    const { complaint } = await sendEach(all, ({ key, change, after, betaIps }) =>
      make("configs/undo", {
        key,
        fields: { change: change!, betaIps },
        versions: after!.versions,
      }),
    );
    if (complaint) throw new Error(complaint);
  };
}
