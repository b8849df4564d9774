/** Bookmarks and runbooks have the addresses of Nacos' console. */

interface Target {
  page: string;
  group?: string | undefined;
  name?: string | undefined;
  query?: Record<string, string | undefined>;
}

const plainPages: Record<string, Target> = {
  welcome: { page: "" },
  settingCenter: { page: "" },
  namespace: { page: "namespaces" },
  clusterManagement: { page: "cluster" },
  userManagement: { page: "users" },
  password: { page: "users" },
  rolesManagement: { page: "users", query: { tab: "roles" } },
  permissionsManagement: { page: "users", query: { tab: "roles" } },
};

function targetOf(
  page: string,
  field: (...names: string[]) => string | undefined,
): Target | undefined {
  const group = field("group", "groupName", "historyGroup", "groupNameParam");
  const dataId = field("dataId", "historyDataId");
  const config = (query = {}) => ({ page: "configurations", group, name: dataId, query });
  const service = (query = {}) => ({
    page: "services",
    group,
    name: field("name", "serviceName"),
    query,
  });
  switch (page) {
    case "configurationManagement":
      return {
        page: "configurations",
        query: { dataId, groupName: group, appName: field("appName") },
      };
    case "configdetail":
    case "configeditor":
    case "configsync":
      return config();
    case "newconfig":
      return { page: "configurations", name: "~new", query: { dataId, group } };
    case "historyRollback":
    case "historyDetail":
    case "configRollback":
      return config({ tab: "history", change: field("nid") });
    case "listeningToQuery":
      return config({ tab: "clients" });
    case "serviceManagement":
      return { page: "services", query: { text: field("serviceNameParam") } };
    case "serviceDetail":
      return service();
    case "subscriberList":
      return service({ tab: "subscribers" });
  }
  if (/^(mcpServer|newMcpServer|agent|newAgent)/.test(page)) return { page: "ai" };
  return Object.hasOwn(plainPages, page) ? plainPages[page] : undefined;
}

/** The page that does the same as one of Nacos. Undefined for other addresses. */
export function fromNacos(page: string, query: URLSearchParams): Target | undefined {
  // Nacos also writes missing values into its addresses.
  const field = (...names: string[]) =>
    names.map(x => query.get(x) ?? "").find(x => !["", "undefined", "null"].includes(x));
  const found = targetOf(page, field);
  const ns = field("namespace", "namespaceId", "tenant") ?? "public";
  return found && { ...found, query: { ...found.query, ns } };
}
