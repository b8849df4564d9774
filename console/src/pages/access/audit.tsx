/** Who changed what, and what was refused? */
import { useEffect, useState } from "preact/hooks";
import { useLive } from "../../api/live";
import type { Page } from "../../frame/frame";
import { to, ungrouped } from "../../frame/place";
import {
  AddressLink,
  Button,
  Choice,
  ConfigLink,
  Head,
  Name,
  ServiceLink,
  State,
  Tag,
  Terminal,
  When,
} from "../../parts/basics";
import { Namespace, namespaceName, useNamespaces } from "../../parts/namespace";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { phrase, plural, sentence, t } from "../../words/language";
import { Gaps, type Joined } from "../operation/obstacles";
import { useSettled } from "../services/hooks";
import { thingInWords } from "./in-words";

interface AuditEntry {
  node: string;
  at: number;
  user?: string;
  address: string;
  forwardedFor?: string;
  action: string;
  parameters?: Record<string, string>;
  result: "ok" | "refused" | "failed";
  why?: string;
}

/** Kinds of calls by parts of their path, the more special first: POST, and PUT and DELETE if they differ. */
const subjects = (): [string, string, string?, string?][] => [
  ["config/gray|config/beta", t("Publish gray release"), undefined, t("Stop gray release")],
  ["/ai/mcp", t("Create MCP server"), t("Update MCP server"), t("Delete MCP server")],
  ["/label", t("Move label"), undefined, t("Remove label")],
  ["prompt/draft|skills/draft|agentspecs/draft", t("Save draft"), undefined, t("Delete draft")],
  ["/ai/prompt", t("Change prompt"), undefined, t("Delete prompt")],
  ["/ai/skills", t("Change skill"), undefined, t("Delete skill")],
  ["/ai/agentspecs", t("Change AgentSpec"), undefined, t("Delete AgentSpec")],
  ["/ai/a2a|ReleaseAgentCard", t("Change agent"), undefined, t("Delete agent")],
  ["config/clone", t("Clone configurations")],
  ["config/import", t("Import configurations")],
  [
    "/cs/config|ConfigPublish|ConfigRemove|configs/publish",
    t("Publish configuration"),
    undefined,
    t("Delete configuration"),
  ],
  ["configs/check", t("Check syntax")],
  ["configs/promote", t("Publish gray release to all")],
  ["configs/undo", t("Undo configuration change")],
  ["rollouts/widen", t("Widen rollout")],
  ["rollouts/finish", t("Finish rollout")],
  ["rollouts/stop", t("Stop rollout")],
  ["/rollouts", t("Start rollout")],
  ["admin/configs/", t("Roll back configuration")],
  ["admin/configs", t("Publish configuration"), undefined, t("Delete configuration")],
  ["overrides/undo", t("Undo instance change")],
  ["overrides", t("Update instance"), undefined, t("Clear override")],
  [
    "/ns/instance|InstanceRequest",
    t("Register instance"),
    t("Update instance"),
    t("Deregister instance"),
  ],
  [
    "/ns/service|/ns/cluster|/ns/health",
    t("Create service"),
    t("Update service"),
    t("Delete service"),
  ],
  ["drafts/approve", t("Approve draft")],
  ["drafts/reject", t("Reject draft")],
  ["drafts/withdraw", t("Withdraw draft")],
  ["/drafts", t("Submit draft")],
  [" draft", t("Publish draft")],
  ["/review", t("Require review"), undefined, t("Disable review")],
  ["namespace", t("Create namespace"), t("Update namespace"), t("Delete namespace")],
  ["permission", t("Grant permission"), undefined, t("Revoke permission")],
  ["admin/roles", t("Update role")],
  ["/role", t("Assign role"), undefined, t("Unassign role")],
  ["login", t("Log in")],
  ["/auth|admin/users", t("Create user"), t("Change password"), t("Delete user")],
  ["/actors/", t("Restart actor")],
  ["drain", t("Drain node"), undefined, t("Undrain node")],
  ["connections|loader", t("Rebalance clients")],
  ["store/copy", t("Back up store")],
  ["bridges/check|bridges/comparison|bridges/obstacles", t("Check bridge")],
  ["bridges/removals", t("Confirm removals")],
  ["bridges/configurations", t("Resolve conflict")],
  ["bridges/users", t("Copy users over bridge")],
  ["bridges/ai", t("Copy AI resources over bridge")],
  ["bridges/instances", t("Finish migration")],
  ["/bridges", t("Add bridge"), t("Update bridge"), t("Remove bridge")],
];

const results = () => ({ ok: t("succeeded"), refused: t("denied"), failed: t("failed") });

const flags = (): Record<string, string> => ({
  "force=true": t("forced"),
  "complete=false": t("forced"),
  "paused=true": t("paused|bridge"),
  "paused=false": t("resumed|bridge"),
  "dryRun=true": t("dry run"),
  "includePrivate=true": t("with private ones"),
});

const tagsOf = ({ parameters = {} }: AuditEntry): string[] =>
  Object.entries(parameters).flatMap(([key, x]) =>
    key === "waive" && x ? sentence("waived: {0}", x) : (flags()[`${key}=${x}`] ?? []),
  );

/** What a request wanted, whether it got it or not. */
function actionInWords({ action, parameters: x = {} }: AuditEntry): string {
  const isGray = /admin\/configs(\/publish)?$/.test(action) && (x.grayName || x.betaIps || x.tag);
  const path = isGray ? "config/gray" : action;
  const found = subjects().find(([parts]) => parts.split("|").some(y => path.includes(y)));
  if (!found || action.startsWith("GET")) return action;
  const [, post, put = post, remove = post] = found;
  return /^DELETE|Remove/.test(action) ? remove : /^(PUT|PATCH)/.test(action) ? put : post;
}

/** The thing that a request was about, with a link if it has a page. */
function About({ entry }: { entry: AuditEntry }) {
  const x = entry.parameters ?? {};
  const namespace = x.namespaceId || x.tenant || "public";
  const where = <span class="soft"> {phrase("in {0}", <Namespace id={namespace} />)}</span>;
  if (x.dataId)
    return (
      <>
        <ConfigLink
          namespace={namespace}
          group={x.groupName ?? x.group ?? "DEFAULT_GROUP"}
          dataId={x.dataId}
        />
        {where}
      </>
    );
  const service = x.serviceName ?? x.service;
  const instance = x.instance ?? (x.ip && x.port ? `${x.ip}:${x.port}` : x.ip);
  if (service) {
    const { group, name } = ungrouped(service);
    return (
      <>
        <ServiceLink
          namespace={namespace}
          group={service.includes("@@") ? group : (x.groupName ?? group)}
          name={name}
        />{" "}
        {instance && <AddressLink address={instance} />}
        {where}
      </>
    );
  }
  if (instance) return <AddressLink address={instance} />;
  if (x.id && entry.action.includes("draft")) return <a href={to("drafts", x.id)}>#{x.id}</a>;
  if (entry.action.endsWith("/drain")) return <code>{x.node ?? entry.node}</code>;
  const isTag = (key: string) =>
    key === "waive" || Object.keys(flags()).some(y => y.startsWith(`${key}=`));
  const isNamespace = (key: string) => /namespace(Id)?$|^tenant$/i.test(key);
  const values = Object.entries(x)
    .filter(([key]) => !isTag(key))
    .map(([key, value]) =>
      key === "resource"
        ? thingInWords(value)
        : isNamespace(key)
          ? namespaceName(value || "public")
          : value,
    );
  return <Name text={[...new Set(values)].join(" · ")} />;
}

const AuditTable = ({ entries }: { entries: AuditEntry[] }) => (
  <Table
    label={t("Audit log")}
    keyOf={x => `${x.node} ${x.at} ${x.action} ${x.address} ${JSON.stringify(x.parameters)}`}
    rows={entries}
    isLog
    columns={[
      { title: t("Time"), cell: x => <When at={x.at} /> },
      {
        title: t("User"),
        cell: x =>
          x.user ? (
            <span class="strong user-name">{x.user}</span>
          ) : (
            <span class="faint">{t("anonymous")}</span>
          ),
      },
      {
        title: t("Action"),
        phone: "whole",
        cell: x => (
          <div class="audited">
            {actionInWords(x)} <About entry={x} />{" "}
            {tagsOf(x).map(y => (
              <Tag key={y}>{y}</Tag>
            ))}
            {x.action.endsWith(" draft") && (
              <div class="soft">
                {phrase("by {0}, approved by {1}", x.parameters?.author, x.parameters?.approvedBy)}
              </div>
            )}
            {actionInWords(x) !== x.action && (
              <div class="faint small wide-only">
                <code>{x.action}</code>
              </div>
            )}
          </div>
        ),
      },
      {
        title: t("Result"),
        phone: "side",
        cell: x => (
          <>
            <State kind={x.result === "ok" ? "works" : "fails"}>{results()[x.result]}</State>
            {x.why && <div class="small soft">{x.why}</div>}
          </>
        ),
      },
      {
        title: t("Source IP"),
        phone: "none",
        cell: x => <AddressLink address={x.forwardedFor ?? x.address} />,
      },
    ]}
  />
);

type Only = "changes" | "refused" | "all";

/** Lists of users are secret enough that the node also notes who reads them. */
const isRead = (x: AuditEntry): boolean => x.action.startsWith("GET") && x.result === "ok";

const textsMax = 64;

/** What the nodes search for. They know neither the words for actions nor the names of namespaces. */
function textsFor(text: string, namespaces: string[]): string[] {
  const has = (x = "") => x.toLowerCase().includes(text);
  const paths = subjects()
    .filter(([, ...words]) => words.some(has))
    .flatMap(([parts]) => parts.replace("config/gray", "$&|admin/configs").split("|"));
  const values = Object.entries({ ...results(), ...flags() }).flatMap(([x, word]) =>
    has(word) ? x.replace(/.*=/, "") : [],
  );
  const all = [text, ...paths, ...values, ...namespaces.filter(x => has(namespaceName(x)))];
  // Entries of the public namespace don't name it, and anonymous ones have no user.
  return all.length > textsMax || all.includes("public") || has(t("anonymous")) ? [] : all;
}

/** The nodes return more than this, such as a `DELETE` for the words of a `POST`. */
function fits(x: AuditEntry, text: string): boolean {
  const {
    namespaceId,
    tenant,
    namespace,
    customNamespaceId,
    ip = "",
    port = "",
  } = x.parameters ?? {};
  const where = namespaceName(namespaceId ?? tenant ?? namespace ?? customNamespaceId ?? "public");
  const values = Object.values({
    ...x,
    at: "",
    node: "",
    parameters: Object.values(x.parameters ?? {}),
  });
  const words = [actionInWords(x), tagsOf(x), results()[x.result], x.user || t("anonymous")];
  return [...values, ...words, where, `${ip}:${port}`].join().toLowerCase().includes(text);
}

export const AuditPage: Page = () => {
  const [only, setOnly] = useState<Only>("changes");
  const [typed, write] = useState("");
  const text = useSettled(typed.trim().toLowerCase());
  const [to, search] = useState<number>();
  useEffect(() => search(undefined), [text, only]);
  const known = useLive<Joined<{ entries: AuditEntry[]; continueTo: number | null }>>(
    "nacre/admin/audit",
    {
      node: "all",
      limit: 200,
      result: only === "refused" ? "refused" : undefined,
      text: textsFor(text, useNamespaces()?.map(x => x.namespaceId) ?? []),
      to,
    },
  );
  const joined = known.answer?.joined;
  const shown = joined?.entries.filter(x => (only === "all" || !isRead(x)) && fits(x, text)) ?? [];
  const refused = shown.filter(x => x.result === "refused").length;
  const next = joined?.continueTo ?? undefined;
  // An empty page says nothing about older entries.
  const skipTo = shown.length === 0 ? next : undefined;
  useEffect(() => {
    if (skipTo) search(skipTo);
  }, [skipTo]);
  return (
    <>
      <Head
        title={t("Audit log")}
        answer={
          joined &&
          phrase(
            "{0} and {1} on this page.",
            plural(shown.filter(x => x.result === "ok" && !isRead(x)).length, "change|count"),
            <span class={refused > 0 ? "fails" : undefined}>
              {plural(refused, "denied request")}
            </span>,
          )
        }
      />
      <Gaps of={known.answer} />
      <div class="stack">
        <div class="row filters">
          <input
            class="field"
            type="search"
            aria-label={t("Filter by user, IP or resource")}
            placeholder={t("Filter by user, IP or resource")}
            value={typed}
            onInput={e => write(e.currentTarget.value)}
          />
          <Choice<Only>
            legend={t("Show")}
            hideLegend
            options={[
              ["changes", t("Changes")],
              ["refused", t("Denied")],
              ["all", t("All")],
            ]}
            value={only}
            onChange={setOnly}
          />
        </div>
        {!known.answer || skipTo ? (
          <Waiting of={known} />
        ) : shown.length > 0 ? (
          <AuditTable entries={shown} />
        ) : (
          joined && <p class="soft">{t("No matching entries.")}</p>
        )}
        <div class="row">
          {to !== undefined && (
            <Button onClick={() => search(undefined)}>{t("Newest entries")}</Button>
          )}
          {next !== undefined && <Button onClick={() => search(next)}>{t("Older entries")}</Button>}
        </div>
      </div>
      <Terminal commands={["nacre audit"]} />
    </>
  );
};
