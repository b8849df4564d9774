/** Who changed what, and what was refused? */
import { useState } from "preact/hooks";
import { useLive } from "../../api/live";
import { answersOf, missingOf, type AllNodes } from "../../api/node";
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
import { Namespace, namespaceName } from "../../parts/namespace";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { phrase, plural, sentence, t } from "../../words/language";
import { thingInWords } from "./in-words";

export interface AuditEntry {
  at: number;
  user?: string;
  address: string;
  forwardedFor?: string;
  action: string;
  parameters?: Record<string, string>;
  result: "ok" | "refused" | "failed";
  why?: string;
}

/** `nacre/admin/audit` */
export interface AuditAnswer {
  entries: AuditEntry[];
  continueTo: number | null;
}

/** Kinds of calls by a part of their path, the more special first: POST, and PUT and DELETE if they differ. */
const subjects = (): [RegExp, string, string?, string?][] => [
  [
    /config\/(gray|beta)/,
    t("Publish gray release"),
    t("Publish gray release"),
    t("Stop gray release"),
  ],
  [/\/ai\/mcp/, t("Create MCP server"), t("Update MCP server"), t("Delete MCP server")],
  [/\/ai\/.*\/label$/, t("Move label"), t("Move label"), t("Remove label")],
  [/config\/clone/, t("Clone configurations")],
  [/config\/import/, t("Import configurations")],
  [
    /\/cs\/config|ConfigPublish|ConfigRemove|admin\/configs(\/publish)?$/,
    t("Publish configuration"),
    t("Publish configuration"),
    t("Delete configuration"),
  ],
  [/configs\/check/, t("Check syntax")],
  [/configs\/promote/, t("Publish gray release to all")],
  [/configs\/undo/, t("Undo configuration change")],
  [/rollouts\/widen/, t("Widen rollout")],
  [/rollouts\/finish/, t("Finish rollout")],
  [/rollouts\/stop/, t("Stop rollout")],
  [/\/rollouts/, t("Start rollout")],
  [/admin\/configs\//, t("Roll back configuration")],
  [/overrides\/undo/, t("Undo instance change")],
  [/overrides/, t("Update instance"), t("Update instance"), t("Clear override")],
  [
    /\/ns\/instance|InstanceRequest/,
    t("Register instance"),
    t("Update instance"),
    t("Deregister instance"),
  ],
  [/\/ns\/(service|cluster|health)/, t("Create service"), t("Update service"), t("Delete service")],
  [/drafts\/approve/, t("Approve draft")],
  [/drafts\/reject/, t("Reject draft")],
  [/drafts\/withdraw/, t("Withdraw draft")],
  [/\/drafts/, t("Submit draft")],
  [/ draft$/, t("Publish draft")],
  [/\/review/, t("Require review"), t("Require review"), t("Disable review")],
  [/namespace/, t("Create namespace"), t("Update namespace"), t("Delete namespace")],
  [/permission/, t("Grant permission"), t("Grant permission"), t("Revoke permission")],
  [/admin\/roles/, t("Update role")],
  [/\/role/, t("Assign role"), t("Assign role"), t("Unassign role")],
  [/login/, t("Log in")],
  [/\/auth|admin\/users/, t("Create user"), t("Change password"), t("Delete user")],
  [/\/actors\//, t("Restart actor")],
  [/drain/, t("Drain node"), t("Drain node"), t("Undrain node")],
  [/connections|loader/, t("Rebalance clients")],
  [/store\/copy/, t("Back up store")],
];

/** What a request wanted, whether it got it or not. */
export function actionInWords({
  action,
  parameters: x = {},
}: Pick<AuditEntry, "action" | "parameters">): string {
  const isGray = /admin\/configs(\/publish)?$/.test(action) && (x.grayName || x.betaIps || x.tag);
  const found = subjects().find(([path]) => path.test(isGray ? "config/gray" : action));
  if (!found || action.startsWith("GET")) return action;
  const [, post, put = post, remove = post] = found;
  return /^DELETE|Remove/.test(action) ? remove : /^(PUT|PATCH)/.test(action) ? put : post;
}

/** The thing that a request was about, with a link if it has a page. */
export function About({ entry }: { entry: AuditEntry }) {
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
  const isNamespace = (key: string) => /namespace(Id)?$|^tenant$/i.test(key);
  const values = Object.entries(x).map(([key, value]) =>
    key === "resource"
      ? thingInWords(value)
      : isNamespace(key)
        ? namespaceName(value || "public")
        : value,
  );
  return <Name text={[...new Set(values)].join(" · ")} />;
}

export const AuditTable = ({ entries, isOfOne }: { entries: AuditEntry[]; isOfOne?: boolean }) => (
  <Table
    label={t("Audit log")}
    keyOf={x => `${x.at} ${x.action} ${x.address} ${JSON.stringify(x.parameters)}`}
    rows={entries}
    columns={[
      { title: t("Time"), cell: x => <When at={x.at} /> },
      !isOfOne && {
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
          <>
            {actionInWords(x)} <About entry={x} />{" "}
            {x.parameters?.force === "true" && <Tag>{t("forced")}</Tag>}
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
          </>
        ),
      },
      {
        title: t("Result"),
        phone: "side",
        cell: x =>
          x.result === "ok" ? (
            <State kind="works">{t("succeeded")}</State>
          ) : (
            <>
              <State kind="fails">{x.result === "refused" ? t("denied") : t("failed")}</State>
              <div class="small soft">{x.why}</div>
            </>
          ),
      },
      !isOfOne && {
        title: t("Source IP"),
        phone: "none",
        cell: x => <AddressLink address={x.forwardedFor ?? x.address} />,
      },
    ]}
  />
);

const merged = (all: AllNodes<AuditAnswer> | undefined): AuditEntry[] =>
  answersOf(all)
    .flatMap(x => x.answer.entries)
    .sort((a, b) => b.at - a.at);

/** The time up to which the next older entries can be read. */
const olderThan = (all: AllNodes<AuditAnswer> | undefined): number | undefined => {
  const ends = answersOf(all).flatMap(x =>
    x.answer.continueTo === null ? [] : [x.answer.continueTo],
  );
  return ends.length > 0 ? Math.max(...ends) : undefined;
};

type Only = "changes" | "refused" | "all";

/** Lists of users are secret enough that the node also notes who reads them. */
const isRead = (x: AuditEntry): boolean => x.action.startsWith("GET") && x.result === "ok";

const fits = (x: AuditEntry, only: Only, text: string): boolean =>
  (only === "all" || (only === "refused" ? x.result !== "ok" : !isRead(x))) &&
  `${JSON.stringify(x)} ${actionInWords(x)}`.toLowerCase().includes(text);

export const AuditPage: Page = () => {
  const [only, setOnly] = useState<Only>("changes");
  const [text, write] = useState("");
  const [to, search] = useState<number>();
  const fields = {
    node: "all",
    limit: 200,
    result: only === "refused" ? "refused" : undefined,
  };
  const known = useLive<AllNodes<AuditAnswer>>("nacre/admin/audit", { ...fields, to });
  const entries = merged(known.answer);
  const shown = entries.filter(x => fits(x, only, text.trim().toLowerCase()));
  const refused = entries.filter(x => x.result !== "ok").length;
  const missing = missingOf(known.answer);
  const next = olderThan(known.answer);
  return (
    <>
      <Head
        title={t("Audit log")}
        answer={
          known.answer && (
            <>
              {phrase(
                "{0} and {1} on this page.",
                plural(entries.length - refused - entries.filter(isRead).length, "change|count"),
                <span class={refused > 0 ? "fails" : "works"}>
                  {plural(refused, "denied request")}
                </span>,
              )}
            </>
          )
        }
      />
      {missing.length > 0 && (
        <p class="warns">{sentence("No response from {0}.", missing.join(", "))}</p>
      )}
      <div class="stack">
        <div class="row filters">
          <input
            class="field"
            type="search"
            aria-label={t("Filter by user, IP or resource")}
            placeholder={t("Filter by user, IP or resource")}
            value={text}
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
            onChange={x => {
              setOnly(x);
              search(undefined);
            }}
          />
        </div>
        {!known.answer ? (
          <Waiting of={known} />
        ) : shown.length > 0 ? (
          <AuditTable entries={shown} />
        ) : (
          <p class="soft">{t("No matching entries.")}</p>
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
