/** Rollouts: gray versions that reach more and more addresses, and then become the formal version. */
import { rolloutsPath } from "../../api/answers";
import { useLive } from "../../api/live";
import { change, Refusal, type Fields } from "../../api/node";
import { Conflict } from "../../api/unchanged";
import { toConfig } from "../../frame/place";
import { t } from "../../words/language";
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

const isConflict = (x: unknown): boolean => x instanceof Refusal && x.status === 409;

/** @param fields those of a draft. Returns the id. */
export async function startRollout(key: ConfigKey, fields: Fields): Promise<number> {
  try {
    return (await change<{ id: number }>("POST", rolloutsPath, fields)).id;
  } catch (failed) {
    throw isConflict(failed) ? new Conflict(key.dataId) : failed;
  }
}

export async function changeRollout(
  key: ConfigKey,
  id: number,
  step: "widen" | "finish" | "stop",
  more: Fields = {},
): Promise<void> {
  try {
    await change("POST", `${rolloutsPath}/${step}`, { ...fieldsOf(key), id, ...more });
  } catch (failed) {
    if (!isConflict(failed)) throw failed;
    const message = t("This rollout has already ended, so nothing was changed.");
    throw Object.assign(new Conflict(key.dataId), { message });
  }
}
