/** Changes of configurations as the parameters of a draft. */
import type { Fields } from "../../api/node";
import type { Publication } from "../configurations/changes";
import { fieldsOf, type ConfigKey } from "../configurations/model";

export interface Proposal {
  key: ConfigKey;
  fields: Fields;
}

/** Details that are left out stay as they are. */
export function toPublish(
  x: Omit<Publication, "details"> & Partial<Pick<Publication, "details">>,
): Proposal {
  const { configTags, ...details } = x.details ?? { configTags: undefined };
  return {
    key: x.key,
    fields: {
      ...fieldsOf(x.key),
      ...details,
      config_tags: configTags,
      content: x.content,
      encryptedDataKey: x.encryptedDataKey,
      force: x.force || undefined,
      casMd5: x.replaces || "0", // no version has this md5
      ...(x.audience.kind === "tag" && { tag: x.audience.tag }),
      ...(x.audience.kind === "addresses" && { betaIps: x.audience.clients }),
    },
  };
}

export const asRollout = (x: Proposal): Proposal => ({
  ...x,
  fields: { ...x.fields, action: "rollout" },
});

/** @param gray the name of a gray version. Without it, the whole configuration is removed */
export const toRemove = (key: ConfigKey, gray?: string): Proposal => ({
  key,
  fields: { ...fieldsOf(key), action: "remove", grayName: gray },
});
