/** Changes of configurations. The same parameters make a change, or a draft of it. */
import type { Fields } from "../../api/node";
import type { Seen } from "../../api/unchanged";
import type { ConfigKey, ConfigRow, Details } from "../configurations/model";

export interface Proposal {
  key: ConfigKey;
  fields: Fields;
  /** What the dialog shows, besides `gray`. */
  versions: Seen["versions"];
  /** The gray versions that it replaces, as the dialog shows them. */
  gray?: ConfigRow["gray"];
  /** What a draft does, unless it publishes. */
  action?: "remove" | "rollout" | undefined;
}

export const detailFields = ({ configTags, ...others }: Details): Fields => ({
  ...others,
  config_tags: configTags,
});
