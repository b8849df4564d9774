/** Changes of configurations. Nothing that the user hasn't seen is overwritten. */
import { change, Refusal } from "../../api/node";
import { Conflict } from "../../api/unchanged";
import {
  detailsOf,
  fieldsOf,
  type ConfigKey,
  type Details,
  type GrayVersion,
  type Version,
} from "./model";
import { findGray, readGray, readHiddenDetails, readVersion, type GrayContent } from "./versions";

/** Who sees a version: everybody, or the clients of a gray version. */
export type Audience =
  { kind: "all" } | { kind: "addresses"; clients: string } | { kind: "tag"; tag: string };

/** What the user selects for a new version. */
export type Target = Audience & { isInSteps?: boolean };

export const grayNameOf = (x: Audience): string =>
  x.kind === "all" ? "" : x.kind === "tag" ? `tag_${x.tag}` : "beta";

export const tagOf = (grayName: string): string => grayName.replace(/^tag_/, "");

/** The clients of a gray version with a rule. The console only restores such versions. */
interface Labelled {
  kind: "labels";
  name: string;
  rule: string;
  priority: number;
}

export const audienceOf = (x: GrayVersion): Audience | Labelled =>
  x.rule
    ? { kind: "labels", name: x.name, rule: x.rule, priority: x.priority ?? 0 }
    : x.name === "beta"
      ? { kind: "addresses", clients: x.clients }
      : { kind: "tag", tag: tagOf(x.name) };

export interface Publication {
  key: ConfigKey;
  content: string;
  details: Details;
  encryptedDataKey?: string;
  audience: Audience | Labelled;
  /** The md5 of the version that the user has seen. Empty if there was none. */
  replaces: string;
  /** For the history. */
  message?: string;
  /** Also in a namespace that refuses broken contents. */
  force?: boolean | undefined;
}

/** No version has the md5 "0". */
export const replacing = (md5: string) => ({ casMd5: md5 || "0" });

/** Turns the node's refusal of an outdated change into a `Conflict`. */
export const namingConflict = <T>(key: ConfigKey, sent: Promise<T>): Promise<T> =>
  sent.catch((failed: unknown) => {
    throw failed instanceof Refusal && failed.isConflict ? new Conflict(key.dataId) : failed;
  });

/** Publishes a version, unless there is another one than the user has seen. */
export async function publish(x: Publication): Promise<void> {
  const hidden = x.audience.kind === "all" && x.replaces ? await readHiddenDetails(x.key) : {};
  const form = {
    ...fieldsOf(x.key),
    ...x.details,
    ...hidden,
    content: x.content,
    ...(x.encryptedDataKey && { encryptedDataKey: x.encryptedDataKey }),
    ...(x.audience.kind === "tag" && { tag: x.audience.tag }),
    ...(x.audience.kind === "labels" && {
      grayName: x.audience.name,
      grayRuleExp: x.audience.rule,
      grayPriority: x.audience.priority,
    }),
    ...(x.message && { message: x.message }),
    ...(x.force && { force: true }),
  };
  const path = x.audience.kind === "labels" ? "v3/console/cs/config/gray" : "v3/console/cs/config";
  const headers = {
    ...replacing(x.replaces),
    ...(x.audience.kind === "addresses" && { betaIps: x.audience.clients }),
  };
  await namingConflict(x.key, change("POST", path, form, headers));
}

/** @param md5 of the version that the user has seen */
export const removeConfig = (key: ConfigKey, md5: string): Promise<unknown> =>
  namingConflict(key, change("DELETE", "v3/console/cs/config", fieldsOf(key), replacing(md5)));

export const removeGray = (key: ConfigKey, grayName: string, md5: string): Promise<unknown> =>
  namingConflict(
    key,
    change("DELETE", "v3/console/cs/config/gray", { ...fieldsOf(key), grayName }, replacing(md5)),
  );

/** Brings `old` back if the content is still `written`. Without `old`, it removes the configuration. */
export async function undoPublish(
  key: ConfigKey,
  written: string,
  old: Version | undefined,
): Promise<void> {
  const now = await readVersion(key);
  if (now?.content !== written) throw new Conflict(key.dataId);
  if (!old) return void (await removeConfig(key, now.md5));
  const { content, encryptedDataKey } = old;
  await publish({
    key,
    content,
    encryptedDataKey,
    details: detailsOf(old),
    audience: { kind: "all" },
    replaces: now.md5,
    force: true, // a way back is never refused for its syntax
  });
}

/** A gray version with its content, as it was before a change. */
export interface OldGray {
  audience: Audience | Labelled;
  content: GrayContent;
  details: Details;
}

/** The same for a gray version. `written` is undefined if it was removed. */
export async function undoGray(
  key: ConfigKey,
  name: string,
  written: string | undefined,
  old: OldGray | undefined,
): Promise<void> {
  const now = (await findGray(key, name)) && (await readGray(key, name));
  if (now?.content !== written) throw new Conflict(key.dataId);
  if (old) await publish({ key, ...old, ...old.content, replaces: now?.md5 ?? "", force: true });
  else await removeGray(key, name, now?.md5 ?? "");
}
