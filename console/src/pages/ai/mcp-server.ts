/** Reads and changes the latest version of an MCP server. */
import { change, pathOf, Refusal, send } from "../../api/node";
import { changeSeen } from "../../api/unchanged";
import { useBase, type Facts } from "../../parts/rebase";
import { t } from "../../words/language";
import { elementsOf, membersOf, objectOf, type Members } from "./exact-json";

export const mcpPath = "v3/console/ai/mcp";

export interface Tool {
  name: string;
  description?: string;
}

/** `v3/console/ai/mcp`, as far as it is shown. */
export interface McpServer {
  id: string;
  namespaceId: string;
  name: string;
  description: string | null;
  protocol: string | null;
  version: string;
  enabled: boolean;
  remoteServerConfig: {
    exportPath?: string;
    serviceRef?: { groupName: string; serviceName: string };
  } | null;
  backendEndpoints: { protocol: string; address: string; port: number; path: string }[];
  allVersions: { version: string }[];
  toolSpec: { tools?: Tool[] } | null;
}

/** A server with all fields as they are stored, so that a change keeps those without a form. */
export interface StoredServer {
  server: McpServer;
  members: Members;
  /** Changes with the server. */
  md5: string;
}

export async function readServer(namespaceId: string, mcpName: string): Promise<StoredServer> {
  const answer = await send("GET", pathOf(mcpPath, { namespaceId, mcpName }));
  const json = membersOf(await answer.text()).data!;
  const members = { ...membersOf(json), backendEndpoints: undefined, frontendEndpoints: undefined };
  return {
    server: JSON.parse(json) as McpServer,
    members,
    md5: answer.headers.get("casMd5") ?? "",
  };
}

function factsOf(stored: StoredServer): Facts {
  const { server: x, members } = stored;
  const tools = toolsOf(stored).map(tool => membersOf(tool).inputSchema ?? "");
  return [
    [t("Version"), x.allVersions.map(y => y.version).join(", ")],
    [t("Description"), x.description ?? ""],
    [t("Protocol"), x.protocol ?? ""],
    [t("Status"), x.enabled ? t("enabled") : t("disabled")],
    [t("Addresses"), x.backendEndpoints.map(y => `${y.address}:${y.port}${y.path}`).join(", ")],
    [t("Local server configuration (JSON)"), unlessNull(members.localServerConfig) ?? ""],
    ...(x.toolSpec?.tools ?? []).map((y, i): Facts[0] => [
      y.name,
      `${y.description ?? ""} ${tools[i]!}`,
    ]),
  ];
}

/** The server that a dialog changes, unless it creates one. */
export const useServer = <T extends StoredServer | undefined>(first: T) =>
  useBase(
    first,
    old => readServer(old!.server.namespaceId, old!.server.name) as Promise<T>,
    x => factsOf(x!),
  );

const seenOf = (x: StoredServer) => ({ name: x.server.name, versions: [x.md5] });

const unlessNull = (json: string | undefined) => (json === "null" ? undefined : json);

/**
 * Stores a server with some other members. Without `old`, it is created.
 * @param endpoint undefined keeps its addresses
 */
export async function storeServer(
  namespaceId: string,
  old: StoredServer | undefined,
  changed: Members,
  endpoint?: object,
): Promise<void> {
  const { toolSpec, resourceSpec, ...server } = { ...old?.members, ...changed };
  const fields = {
    namespaceId,
    serverSpecification: objectOf({
      ...server,
      versionDetail: objectOf({ version: server.version }),
    }),
    toolSpecification: unlessNull(toolSpec),
    resourceSpecification: unlessNull(resourceSpec),
    endpointSpecification: endpoint && JSON.stringify(endpoint),
  };
  try {
    await (old ? changeSeen("PUT", mcpPath, fields, seenOf(old)) : change("POST", mcpPath, fields));
  } catch (failed) {
    throw failed instanceof Refusal && failed.has("exists")
      ? new Error(t("An MCP server with this name already exists."))
      : failed;
  }
}

/** @param version undefined deletes all versions */
export async function deleteServer(old: StoredServer, version: string | undefined): Promise<void> {
  const { namespaceId, id: mcpId, name: mcpName } = old.server;
  await changeSeen("DELETE", mcpPath, { namespaceId, mcpId, mcpName, version }, seenOf(old));
}

/** The tools, each as JSON. */
export const toolsOf = (x: StoredServer): string[] =>
  elementsOf(membersOf(x.members.toolSpec).tools);

/** @param renamed the old name of a tool, and its new one unless it is deleted */
export function storeTools(
  old: StoredServer,
  tools: string[],
  renamed?: [string, string?],
): Promise<void> {
  const spec = membersOf(old.members.toolSpec);
  const [from = "", to] = renamed ?? [];
  const { [from]: moved, ...meta } = membersOf(spec.toolsMeta);
  const toolsMeta = spec.toolsMeta && objectOf({ ...meta, ...(to && { [to]: moved }) });
  const toolSpec = objectOf({ ...spec, tools: `[${tools.join()}]`, toolsMeta });
  return storeServer(old.server.namespaceId, old, { toolSpec });
}
