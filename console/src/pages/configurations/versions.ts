/** Reads versions of configurations, also earlier ones. */
import { awaitAnswer } from "../../api/live";
import { get, getValue, pathOf, Refusal } from "../../api/node";
import {
  fieldsOf,
  fullName,
  versionFields,
  type ConfigKey,
  type ConfigState,
  type GrayVersion,
  type HistoryDiff,
  type HistoryRow,
  type StoredDetails,
  type Version,
} from "./model";

async function orNothing<T>(answer: Promise<T>): Promise<T | undefined> {
  try {
    return await answer;
  } catch (failed) {
    if (failed instanceof Refusal && failed.status === 404) return undefined;
    throw failed;
  }
}

export const readVersion = (key: ConfigKey): Promise<Version | undefined> =>
  orNothing(getValue<Version>("v3/console/cs/config", versionFields(key)));

export async function findGray(key: ConfigKey, name: string): Promise<GrayVersion | undefined> {
  const state = await get<ConfigState>("nacre/admin/configs", {
    key: fullName(key),
    namespaceId: key.namespace,
  });
  return state.grayVersions.find(x => x.name === name);
}

// --- history ---

/** The version before or after a change, with all details. Those that it lacks are empty. */
export function sideOf(x: HistoryDiff, isBefore: boolean) {
  const text = isBefore ? x.originalExtInfo : x.updateExtInfo;
  const more = JSON.parse(text || "{}") as StoredDetails;
  return {
    content: isBefore ? x.originalContent : x.updatedContent,
    encryptedDataKey: isBefore ? x.originalEncryptedDataKey : x.updatedEncryptedDataKey,
    appName: isBefore ? x.originalAppName : x.updatedAppName,
    type: more.type ?? "",
    desc: more.c_desc ?? "",
    config_tags: more.config_tags ?? "",
    use: more.c_use ?? "",
    effect: more.effect ?? "",
    schema: more.c_schema ?? "",
  };
}

/** Created, changed or removed. */
export type Operation = "I" | "U" | "D";

export const operationOf = (x: HistoryRow): Operation => x.opType.trim() as Operation;

export interface GrayContent {
  md5: string;
  content: string;
  encryptedDataKey: string;
}

const grayPath = "v3/console/cs/config/gray";

/** A list of gray versions may be older or newer than the contents, so this waits for the listed one. */
export function awaitGray(key: ConfigKey, x: GrayVersion, stop: AbortSignal): Promise<GrayContent> {
  const path = pathOf(grayPath, { ...fieldsOf(key), grayName: x.name });
  return awaitAnswer<Version>(path, found => found.md5 === x.md5, stop);
}

export const readGray = (key: ConfigKey, grayName: string): Promise<GrayContent | undefined> =>
  orNothing(getValue<Version>(grayPath, { ...fieldsOf(key), grayName }));
