import { may, type Me } from "../../api/me";
import { useNeedsReview } from "../review/model";
import type { ResourceName } from "./resources";

/** One permission covers all kinds of AI resources with this name. */
export const mayChangeAi = (me: Me, namespace: string, name: string): boolean =>
  may(me, "w", namespace, "DEFAULT_GROUP", `ai/${name}`);

/** Whether a review applies to one of the groups that store it. Undefined until that is known. */
export function useNeedsDraft({ kind, namespace, name }: ResourceName): boolean | undefined {
  const groups = [`nacre-${kind}`, `nacre-${kind}-version`];
  if (kind === "prompt") groups.push("nacos-ai-prompt");
  return useNeedsReview(groups.map(group => ({ namespace, group, dataId: name })));
}
