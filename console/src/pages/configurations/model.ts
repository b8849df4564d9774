/** What the node says about configurations. */
import { grouped, to } from "../../frame/place";

export interface ConfigKey {
  namespace: string;
  group: string;
  dataId: string;
}

/** `v3/console/cs/config`: the version that all clients see, except for those of gray versions. */
export interface Version {
  id: string;
  /** Covers the content, the details and the open rollout. Needs `versionFields`. */
  version: string;
  type: string;
  md5: string;
  content: string;
  encryptedDataKey: string;
  appName: string;
  desc: string | null;
  configTags: string | null;
  createUser: string | null;
  createIp: string | null;
  modifyTime: number;
}

/** What a version has besides its content. */
export interface Details {
  type: string;
  desc: string;
  configTags: string;
  appName: string;
}

export const detailsOf = (x: Omit<Details, "desc" | "configTags"> & Partial<Version>): Details => ({
  type: x.type,
  desc: x.desc ?? "",
  configTags: x.configTags ?? "",
  appName: x.appName,
});

/** Details as nacre's own calls name them. */
export type StoredDetails = Record<string, string | undefined>;

export const detailsIn = (x: StoredDetails): Details => ({
  type: x.type ?? "text",
  desc: x.desc ?? "",
  configTags: x.config_tags ?? "",
  appName: x.appName ?? "",
});

/** A row of `nacre/admin/configs/list` */
export interface ConfigRow {
  id: string;
  appName: string;
  tags: string;
  groupName: string;
  dataId: string;
  type: string;
  description: string;
  /** Null if only gray versions exist. */
  version: string | null;
  bytes: number | null;
  modifiedBy: string | null;
  modifiedFrom: string | null;
  modifiedAt: number;
  gray: Pick<GrayVersion, "name" | "clients" | "version">[];
  /** The first line that contains the text of the search. */
  line?: string;
  lineNumber?: number;
}

export interface ConfigList {
  total: number;
  found: number;
  configs: ConfigRow[];
}

/** Numbers are null if the user may not know them. */
export interface Counts {
  clients: number | null;
  late: number | null;
  gray: number | null;
}

/** `nacre/admin/configs/listening`: clients of one node */
export interface Listening {
  total: Counts;
  configs: Counts[];
}

export interface Listener {
  connection?: string;
  longPolling?: boolean;
  ip: string;
  app?: string;
  tag: string;
  hasMd5: string;
  isCurrent: boolean;
  grayVersion: string;
  notifications?: number;
}

export interface GrayVersion {
  /** `beta`, `(rollout)`, `tag_` and the tag of its clients, or any other name if it has a rule. */
  name: string;
  clients: string;
  /** The labels of its clients, such as `zone=a,b && app=web`. */
  rule?: string;
  priority?: number;
  version: string;
  /** Those that the configuration has after a promotion. */
  details: StoredDetails;
  md5: string;
  bytes: number;
  modifiedAt: number;
  modifiedBy: string;
}

/** `nacre/admin/configs`: who listens at one node */
export interface ConfigState {
  exists: boolean;
  grayVersions: GrayVersion[];
  listeners: Listener[];
}

/** A row of `v3/console/cs/history/list` */
export interface HistoryRow {
  id: string;
  /** Created, changed or removed, padded with blanks. */
  opType: string;
  /** Empty for changes of the version for all clients. */
  grayName: string;
  /** Why the author has published it. */
  message: string | null;
  srcUser: string | null;
  srcIp: string;
  /** Only if the change comes from a draft. */
  approvedBy?: string;
  /** Only at the end of a rollout, unless it was deleted like other gray versions. */
  rolloutEnd?: "finished" | "stopped" | "replaced";
  createTime: number;
}

export interface Page<Row> {
  totalCount: number;
  pageItems: Row[];
}

/** `v3/console/cs/history/diff` */
export interface HistoryDiff {
  originalContent: string;
  updatedContent: string;
  originalEncryptedDataKey: string;
  updatedEncryptedDataKey: string;
  originalAppName: string;
  updatedAppName: string;
  /** The other details as JSON. Empty if there is no such version. */
  originalExtInfo: string;
  updateExtInfo: string;
}

/** The parameters by which Nacos' calls find a configuration. */
export const fieldsOf = ({ namespace, group, dataId }: ConfigKey) => ({
  dataId,
  groupName: group,
  namespaceId: namespace,
});

export const versionFields = (key: ConfigKey) => ({ ...fieldsOf(key), withVersion: true });

/** `group@@name`, as nacre's calls want it. */
export const fullName = (x: { group: string; dataId: string }): string => `${x.group}@@${x.dataId}`;

export const shortName = ({ group, dataId }: ConfigKey): string => grouped(group, dataId);

export const keyOfRow = (
  namespace: string,
  x: { groupName: string; dataId: string },
): ConfigKey => ({
  namespace,
  group: x.groupName,
  dataId: x.dataId,
});

/** A configuration as the user has seen it. Exports and clones name it by its `id`. */
export type SeenConfig = ConfigKey & Pick<ConfigRow, "id" | "version" | "gray">;

export const types = ["yaml", "properties", "json", "xml", "toml", "html", "text"];

/** The format that belongs to the end of a name, as the node sees it. */
export function typeByName(dataId: string): string | undefined {
  const end = /\.([^.]+)$/.exec(dataId)?.[1]?.toLowerCase() ?? "";
  const type = { yml: "yaml", htm: "html", txt: "text" }[end] ?? end;
  return types.includes(type) ? type : undefined;
}

/**
 * Clients encrypt and decrypt these texts themselves. Whatever somebody types here, no client could
 * read it.
 */
export const isEncrypted = (dataId: string, encryptedKey = ""): boolean =>
  dataId.startsWith("cipher-") || encryptedKey !== "";

/** Both are shown, because people share users. */
export const authorOf = (user: string | null, address: string | null): string =>
  user || address || "–";

/** The name of the page for a new configuration. No configuration can be called like this. */
export const newName = "~new";

export const toNew = ({ namespace, group, dataId }: ConfigKey): string =>
  to("configurations", newName, { ns: namespace, group, dataId });
