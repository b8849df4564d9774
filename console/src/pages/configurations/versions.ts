/** Reads versions of configurations, also earlier ones. */
import { awaitAnswer } from "../../api/live";
import { get, getValue, pathOf, Refusal } from "../../api/node";
import {
  fieldsOf,
  fullName,
  type ConfigKey,
  type ConfigState,
  type GrayVersion,
  type HistoryDiff,
  type HistoryRow,
  type Page,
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
  orNothing(getValue<Version>("v3/console/cs/config", fieldsOf(key)));

export async function findGray(key: ConfigKey, name: string): Promise<GrayVersion | undefined> {
  const state = await get<ConfigState>("nacre/admin/configs", {
    key: fullName(key),
    namespaceId: key.namespace,
  });
  return state.grayVersions.find(x => x.name === name);
}

// --- history ---

/** The latest changes, the newest first. */
export const readHistory = async (key: ConfigKey, pageSize: number): Promise<HistoryRow[]> =>
  (
    await getValue<Page<HistoryRow>>("v3/console/cs/history/list", {
      ...fieldsOf(key),
      pageNo: 1,
      pageSize,
    })
  ).pageItems;

export const readDiff = (key: ConfigKey, nid: string): Promise<HistoryDiff> =>
  getValue<HistoryDiff>("v3/console/cs/history/diff", { ...fieldsOf(key), nid });

/** Created, changed or removed. */
export type Operation = "I" | "U" | "D";

export const operationOf = (x: HistoryRow): Operation => x.opType.trim() as Operation;

/** The last change of the version for all clients, unless it has removed it. */
async function readLastDiff(key: ConfigKey): Promise<HistoryDiff | undefined> {
  const last = (await readHistory(key, 500)).find(x => !x.grayName);
  return last && operationOf(last) !== "D" ? await readDiff(key, last.id) : undefined;
}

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

export async function readGray(key: ConfigKey, grayName: string): Promise<GrayContent | undefined> {
  const found = await orNothing(getValue<Version>(grayPath, { ...fieldsOf(key), grayName }));
  return (
    found && { md5: found.md5, content: found.content, encryptedDataKey: found.encryptedDataKey }
  );
}

/** Details that the console's calls don't show. A publish without them would remove them. */
export async function readHiddenDetails(key: ConfigKey): Promise<Record<string, string>> {
  const diff = await readLastDiff(key);
  if (!diff?.updateExtInfo) return {};
  const more = JSON.parse(diff.updateExtInfo) as Record<string, string | undefined>;
  const found = { use: more.c_use, effect: more.effect, schema: more.c_schema };
  return Object.fromEntries(Object.entries(found).filter((x): x is [string, string] => !!x[1]));
}
