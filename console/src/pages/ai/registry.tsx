/** Which MCP servers, agents, prompts, skills and AgentSpecs does a namespace have? */
import type { ComponentChildren, VNode } from "preact";
import { useLive } from "../../api/live";
import { hasPermissionIn, useMe } from "../../api/me";
import type { Page } from "../../frame/frame";
import { namespaceOf } from "../../frame/place";
import { Act } from "../../parts/act";
import { AddressLink, Head, Section, State, Tag, Terminal } from "../../parts/basics";
import { openDialog, say } from "../../parts/dialog";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, plural, sentence, t } from "../../words/language";
import { curl } from "../services/curl";
import { mcpPath, readServer, type McpServer, type StoredServer, type Tool } from "./mcp-server";
import { PromptDialog } from "./prompt-dialog";
import { ResourceList, useResources } from "./resource-list";
import { mayChangeAi } from "./rights";
import { DeleteServerDialog, ServerDialog } from "./server-dialogs";
import { DeleteToolDialog, ToolDialog } from "./tool-dialogs";

const shownMax = 500;

interface Listed<Row> {
  totalCount: number;
  pageItems: Row[];
}

interface ServerRow {
  name: string;
  description?: string;
  protocol?: string;
  enabled?: boolean;
  latestPublishedVersion: string;
  versionDetails: { version: string }[];
}

interface AgentRow {
  name: string;
  description?: string;
  latestPublishedVersion: string;
  versionDetails: { version: string }[];
}

interface AgentCard {
  supportedInterfaces: { url: string; transport: string }[];
  skills: { id: string; name?: string; description?: string }[];
}

const Versions = ({ of: x }: { of: ServerRow | AgentRow }) => (
  <>
    <Tag>{x.latestPublishedVersion}</Tag>
    {x.versionDetails.length > 1 && (
      <span class="faint"> {sentence("and {0} more", number(x.versionDetails.length - 1))}</span>
    )}
  </>
);

/** A list with a text instead of an empty one. */
const Names = ({
  title,
  none,
  children,
}: {
  title: string;
  none: string;
  children: ComponentChildren[];
}) => (
  <div>
    <h3>{title}</h3>
    {children.length > 0 ? <ul>{children}</ul> : <p class="soft">{none}</p>}
  </div>
);

/** Opens a dialog with the server as it is stored now. */
function ServerButton({
  namespace,
  name,
  dialog,
  children,
}: {
  namespace: string;
  name: string;
  dialog: (old: StoredServer) => VNode;
  children: string;
}) {
  if (!mayChangeAi(useMe(), namespace, name)) return null;
  const open = () =>
    readServer(namespace, name).then(
      old => openDialog(dialog(old)),
      (failed: unknown) => say((failed as Error).message),
    );
  return (
    <Act kind="tiny" onClick={() => void open()}>
      {children}
    </Act>
  );
}

function Server(props: { namespace: string; name: string }) {
  const known = useLive<McpServer>(mcpPath, { namespaceId: props.namespace, mcpName: props.name });
  if (!known.answer) return <Waiting of={known} />;
  const { backendEndpoints, toolSpec } = known.answer;
  const stored = (old: StoredServer, x: Tool) =>
    old.server.toolSpec?.tools?.find(y => y.name === x.name) ?? x;
  return (
    <div class="halves">
      <Names title={t("Addresses")} none={t("No addresses registered.")}>
        {backendEndpoints.map(x => (
          <li key={`${x.address}:${x.port}`}>
            <AddressLink address={`${x.address}:${x.port}`} /> <code>{x.path}</code>
          </li>
        ))}
      </Names>
      <div class="stack">
        <Names title={t("Tools")} none={t("No tools.")}>
          {(toolSpec?.tools ?? []).map(x => (
            <li key={x.name} class="row tool">
              <span class="grow">
                <code>{x.name}</code> <span class="soft">{x.description}</span>
              </span>
              <ServerButton
                {...props}
                dialog={old => <ToolDialog old={old} tool={stored(old, x)} />}
              >
                {t("Edit…")}
              </ServerButton>
              <ServerButton {...props} dialog={old => <DeleteToolDialog old={old} tool={x} />}>
                {t("Delete…")}
              </ServerButton>
            </li>
          ))}
        </Names>
        <ServerButton {...props} dialog={old => <ToolDialog old={old} />}>
          {t("Add tool…")}
        </ServerButton>
      </div>
    </div>
  );
}

function Agent({ namespace, name }: { namespace: string; name: string }) {
  const known = useLive<AgentCard>("v3/console/ai/a2a", {
    namespaceId: namespace,
    agentName: name,
  });
  if (!known.answer) return <Waiting of={known} />;
  const { supportedInterfaces, skills } = known.answer;
  return (
    <div class="columns">
      <Names title={t("Addresses")} none={t("No addresses registered.")}>
        {supportedInterfaces.map(x => (
          <li key={x.url}>
            <code>{x.url}</code> <span class="soft">{x.transport}</span>
          </li>
        ))}
      </Names>
      <Names title={t("Skills")} none={t("No skills.")}>
        {skills.map(x => (
          <li key={x.id}>
            {x.name ?? x.id} <span class="soft">{x.description}</span>
          </li>
        ))}
      </Names>
    </div>
  );
}

export const RegistryPage: Page = ({ place }) => {
  const me = useMe();
  const namespaceId = namespaceOf(place);
  const page = { namespaceId, pageNo: 1, pageSize: shownMax };
  const servers = useLive<Listed<ServerRow>>("v3/console/ai/mcp/list", page);
  const agents = useLive<Listed<AgentRow>>("v3/console/ai/a2a/list", page);
  const prompts = useResources("prompt", namespaceId);
  const skills = useResources("skill", namespaceId);
  const specs = useResources("agentspec", namespaceId);
  const missing = [servers, agents, prompts, skills, specs].find(x => !x.answer);
  if (missing) return <Waiting of={missing} />;
  const [serverList, agentList] = [servers.answer!, agents.answer!];
  const counts = {
    prompt: prompts.answer!.totalCount,
    skill: skills.answer!.totalCount,
    agentspec: specs.answer!.totalCount,
  };
  return (
    <>
      <Head
        title={t("AI registry")}
        answer={sentence(
          "{0}, {1}, {2}, {3} and {4}.",
          plural(serverList.totalCount, "MCP server"),
          plural(agentList.totalCount, "agent"),
          plural(counts.prompt, "prompt"),
          plural(counts.skill, "skill"),
          plural(counts.agentspec, "AgentSpec"),
        )}
        actions={
          hasPermissionIn(me, namespaceId, "ai", "w") && (
            <>
              <Act onClick={() => openDialog(<PromptDialog namespace={namespaceId} />)}>
                {t("Create prompt…")}
              </Act>
              <Act kind="main" onClick={() => openDialog(<ServerDialog namespace={namespaceId} />)}>
                {t("Create MCP server…")}
              </Act>
            </>
          )
        }
      />
      {serverList.pageItems.length > 0 && (
        <Section title={t("MCP servers")}>
          <Table
            label={t("MCP servers")}
            rows={serverList.pageItems}
            keyOf={x => x.name}
            details={x => <Server namespace={namespaceId} name={x.name} />}
            columns={[
              { title: t("Name"), cell: x => x.name, by: x => x.name },
              { title: t("Description"), phone: "whole", cell: x => x.description },
              { title: t("Protocol"), cell: x => <code>{x.protocol}</code> },
              { title: t("Version"), cell: x => <Versions of={x} /> },
              {
                title: t("Status"),
                phone: "side",
                cell: x =>
                  x.enabled === false ? (
                    <State kind="idle">{t("disabled")}</State>
                  ) : (
                    <State kind="works">{t("enabled")}</State>
                  ),
              },
              {
                title: "",
                kind: "number",
                phone: "whole",
                cell: x => (
                  <div class="row right">
                    <ServerButton
                      namespace={namespaceId}
                      name={x.name}
                      dialog={old => <ServerDialog namespace={namespaceId} old={old} />}
                    >
                      {t("Edit…")}
                    </ServerButton>
                    <ServerButton
                      namespace={namespaceId}
                      name={x.name}
                      dialog={old => <DeleteServerDialog old={old} />}
                    >
                      {t("Delete…")}
                    </ServerButton>
                  </div>
                ),
              },
            ]}
          />
        </Section>
      )}
      {agentList.pageItems.length > 0 && (
        <Section title={t("Agents")}>
          <Table
            label={t("Agents")}
            rows={agentList.pageItems}
            keyOf={x => x.name}
            details={x => <Agent namespace={namespaceId} name={x.name} />}
            columns={[
              { title: t("Name"), cell: x => x.name, by: x => x.name },
              { title: t("Description"), phone: "whole", cell: x => x.description },
              { title: t("Version"), cell: x => <Versions of={x} /> },
            ]}
          />
        </Section>
      )}
      {(["prompt", "skill", "agentspec"] as const).map(kind => (
        <ResourceList
          key={`${kind} ${namespaceId}`}
          kind={kind}
          namespace={namespaceId}
          count={counts[kind]}
        />
      ))}
      <Terminal commands={[curl("GET", `${mcpPath}/list`, { namespaceId }, me.authentication)]} />
    </>
  );
};
