/** The site at which a configuration is changed. */
import { useLive } from "../../api/live";
import type { ConfigKey } from "./model";

/** The name of the home if the group is a mirror. */
export function useOtherHome({ namespace, group, dataId }: ConfigKey): string | undefined {
  const { answer } = useLive<{ home: string }>("nacre/admin/sites/home", {
    namespaceId: namespace,
    groupName: group,
    dataId,
  });
  return answer?.home === "here" ? undefined : answer?.home;
}
