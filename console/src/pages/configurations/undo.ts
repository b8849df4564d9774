/** Takes back changes of several configurations, with the help of the history. */
import { rolloutName } from "../../api/answers";
import { change, get } from "../../api/node";
import { sentence } from "../../words/language";
import { namingConflict, replacing } from "./changes";
import {
  fieldsOf,
  fullName,
  keyOfRow,
  type ConfigKey,
  type ConfigList,
  type HistoryRow,
} from "./model";
import type { Plan } from "./transfer";
import { operationOf, readHistory } from "./versions";

const listChanged = (namespace: string, limit: number): Promise<ConfigList> =>
  get<ConfigList>("nacre/admin/configs/list", { namespaceId: namespace, sort: "changed", limit });

/** The time of the last change in a namespace, by the node's clock. */
export const lastChangeIn = async (namespace: string): Promise<number> =>
  (await listChanged(namespace, 1)).configs[0]?.modifiedAt ?? 0;

export interface Written {
  key: ConfigKey;
  /** The time of the change, which the history has too. */
  at: number;
  md5: string;
}

/** The configurations of a plan that an import or a clone has written after `since`. */
export async function writtenSince(
  namespace: string,
  since: number,
  plan: Plan,
): Promise<Written[]> {
  const planned = new Set(plan.planData.filter(x => x.action !== "keep").map(fullName));
  // Others may have changed further ones since then.
  return (await listChanged(namespace, plan.planData.length + 100)).configs
    .map(x => ({ key: keyOfRow(namespace, x), at: x.modifiedAt, md5: x.md5 ?? "" }))
    .filter(x => x.at > since && planned.has(fullName(x.key)));
}

/** @param md5 of the current version. Empty if there is none */
async function rollBack(
  key: ConfigKey,
  nid: string,
  md5: string,
  betaClients?: string,
): Promise<void> {
  const headers = { ...replacing(md5), ...(betaClients && { betaIps: betaClients }) };
  await namingConflict(
    key,
    change("POST", "nacre/admin/configs/rollback", { ...fieldsOf(key), nid }, headers),
  );
}

const isFormal = (x: HistoryRow): boolean => !x.grayName;

/** Throws if `undo` has returned false for some, because others have changed them since then. */
async function undoEach(
  keys: ConfigKey[],
  undo: (key: ConfigKey, i: number) => Promise<boolean>,
): Promise<void> {
  const results: boolean[] = [];
  for (const [i, key] of keys.entries()) results.push(await undo(key, i));
  const left = keys.filter((_, i) => !results[i]).map(x => x.dataId);
  if (left.length > 0)
    throw new Error(
      sentence("Not reverted, because someone else has changed them: {0}", left.join(", ")),
    );
}

export const undoWritten = (all: Written[]): Promise<void> =>
  undoEach(
    all.map(x => x.key),
    async (key, i) => {
      const last = (await readHistory(key, 20)).find(isFormal);
      const { at, md5 } = all[i]!;
      // An older one: it already had this content.
      if (last?.createTime === at) await rollBack(key, last.id, md5);
      return !last || last.createTime <= at;
    },
  );

/** @param betaClients the clients of beta versions, which the history doesn't keep */
export const undoRemoval = (
  keys: ConfigKey[],
  betaClients: Map<ConfigKey, string>,
): Promise<void> =>
  undoEach(keys, async key => {
    const history = await readHistory(key, 20);
    const last = history.find(isFormal);
    if (!last || operationOf(last) !== "D") return false;
    await rollBack(key, last.id, "");
    // The gray versions were removed with it. A rollout never comes back.
    for (const x of history)
      if (x.grayName && x.grayName !== rolloutName && x.createTime === last.createTime)
        await rollBack(key, x.id, "", x.grayName === "beta" ? betaClients.get(key) : undefined);
    return true;
  });
