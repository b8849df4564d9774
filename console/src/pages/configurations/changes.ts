/** Changes of configurations. Nothing that the user hasn't seen is overwritten. */
import { change, Refusal } from "../../api/node";
import { sentence } from "../../words/language";
import {
  detailsOf,
  fieldsOf,
  type ConfigKey,
  type Details,
  type GrayVersion,
  type Version,
} from "./model";
import { findGray, readHiddenDetails, readVersion, type GrayContent } from "./versions";

/** Who sees a version: everybody, or the clients of a gray version. */
export type Audience =
  { kind: "all" } | { kind: "addresses"; clients: string } | { kind: "tag"; tag: string };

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
}

export const changedByOthers = (dataId: string): Error =>
  new Error(sentence("Somebody else has changed {0} in the meantime. Look at it again.", dataId));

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
  };
  const path = x.audience.kind === "labels" ? "v3/console/cs/config/gray" : "v3/console/cs/config";
  try {
    await change("POST", path, form, {
      casMd5: x.replaces || "0", // no version has this md5
      ...(x.audience.kind === "addresses" && { betaIps: x.audience.clients }),
    });
  } catch (failed) {
    const isConflict = failed instanceof Refusal && failed.message.startsWith("Cas publish fail");
    throw isConflict ? changedByOthers(x.key.dataId) : failed;
  }
}

export async function removeConfig(key: ConfigKey): Promise<void> {
  await change("DELETE", "v3/console/cs/config", fieldsOf(key));
}

export async function removeGray(key: ConfigKey, grayName: string): Promise<void> {
  await change("DELETE", "v3/console/cs/config/gray", { ...fieldsOf(key), grayName });
}

/**
 * Remembers the version that is published now, and returns what brings `old` back in its place.
 * Without `old`, the configuration is removed again.
 */
export async function wayBack(
  key: ConfigKey,
  old: Version | undefined,
): Promise<() => Promise<void>> {
  const md5 = (await readVersion(key))?.md5 ?? "";
  return async () => {
    if (old)
      return publish({
        key,
        content: old.content,
        details: detailsOf(old),
        encryptedDataKey: old.encryptedDataKey,
        audience: { kind: "all" },
        replaces: md5,
      });
    if ((await readVersion(key))?.md5 !== md5) throw changedByOthers(key.dataId);
    await removeConfig(key);
  };
}

/** A gray version with its content, as it was before a change. */
export interface OldGray {
  audience: Audience | Labelled;
  content: GrayContent;
  details: Details;
}

/** The same for a gray version. */
export async function grayWayBack(
  key: ConfigKey,
  name: string,
  old: OldGray | undefined,
): Promise<() => Promise<void>> {
  const md5 = (await findGray(key, name))?.md5 ?? "";
  return async () => {
    if (old) return publish({ key, ...old, ...old.content, replaces: md5 });
    if ((await findGray(key, name))?.md5 !== md5) throw changedByOthers(key.dataId);
    await removeGray(key, name);
  };
}
