/** Rollouts: gray versions that reach more and more addresses, and then become the formal version. */
import { rolloutsPath } from "../../api/answers";
import { useLive } from "../../api/live";
import { change, get, Refusal, type Fields } from "../../api/node";
import { toConfig } from "../../frame/place";
import { t } from "../../words/language";
import { Ended } from "./changes";
import { fieldsOf, type ConfigKey } from "./model";

/** A row of `nacre/admin/rollouts` */
export interface Rollout {
  id: number;
  namespaceId: string;
  groupName: string;
  dataId: string;
  author: string | null;
  approvedBy: string | null;
  message: string | null;
  startedAt: number;
  md5: string;
  /** Only `*` for all. */
  addresses: string[];
}

export interface Rollouts {
  rollouts: Rollout[];
}

export const toRollout = (x: ConfigKey): string => toConfig(x.namespace, x.group, x.dataId, "gray");

/** The open rollouts of these configurations. */
export function useRollouts(keys: ConfigKey[]): Rollout[] {
  // With a key, the node doesn't have to search all configurations.
  const only = keys.length === 1 ? fieldsOf(keys[0]!) : {};
  const { answer } = useLive<Rollouts>(keys.length > 0 ? rolloutsPath : undefined, only);
  return (answer?.rollouts ?? []).filter(x =>
    keys.some(
      y => x.namespaceId === y.namespace && x.groupName === y.group && x.dataId === y.dataId,
    ),
  );
}

const ended = (key: ConfigKey) =>
  new Ended(key, t("This rollout has already ended, so nothing was changed."));

/** After a conflict: throws if the reason is the end of this rollout. */
export async function requireOpen(key: ConfigKey, id: number): Promise<void> {
  const { rollouts } = await get<Rollouts>(rolloutsPath, fieldsOf(key));
  if (!rollouts.some(x => x.id === id)) throw ended(key);
}

export async function changeRollout(
  key: ConfigKey,
  id: number,
  step: "widen" | "stop",
  more: Fields = {},
): Promise<void> {
  try {
    await change("POST", `${rolloutsPath}/${step}`, { ...fieldsOf(key), id, ...more });
  } catch (failed) {
    throw failed instanceof Refusal && failed.status === 409 ? ended(key) : failed;
  }
}
