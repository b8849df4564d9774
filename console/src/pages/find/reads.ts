/** What the start page reads. The console asks for it before the page is drawn. */
import { draftsPath, rolloutsPath, statusPath } from "../../api/answers";
import { namespacesPath } from "../../parts/namespace";

export const overviewReads = {
  status: statusPath,
  namespaces: namespacesPath,
  drafts: draftsPath,
  rollouts: rolloutsPath,
  allNodes: `${statusPath}?node=all`,
  changes: "nacre/admin/changes?limit=10",
  charts: "nacre/admin/charts",
  outages: "nacre/admin/services/unavailable?node=all",
};
