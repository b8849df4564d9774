/** Who changed what, and what was refused? */
import { useState } from "preact/hooks";
import { useLive, useRead } from "../../api/live";
import { answersOf, missingOf, type AllNodes } from "../../api/node";
import type { Page } from "../../frame/frame";
import {
  AddressLink,
  Button,
  Choice,
  ConfigLink,
  Head,
  ServiceLink,
  shortNode,
  State,
  Terminal,
  When,
} from "../../parts/basics";
import { ungrouped } from "../../frame/place";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { phrase, plural, sentence, t } from "../../words/language";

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

/** Kinds of calls by a part of their path, the more special first. */
const subjects = (): [RegExp, string, string, string][] => [
  [
    /\/cs\/config|ConfigPublish|ConfigRemove/,
    t("Publish a configuration"),
    t("Publish a configuration"),
    t("Remove a configuration"),
  ],
  [
    /admin\/configs\//,
    t("Restore a configuration"),
    t("Restore a configuration"),
    t("Restore a configuration"),
  ],
  [
    /overrides/,
    t("Change an instance"),
    t("Change an instance"),
    t("End the change of an instance"),
  ],
  [
    /\/ns\/instance|InstanceRequest/,
    t("Register an instance"),
    t("Change an instance"),
    t("Remove an instance"),
  ],
  [
    /\/ns\/(service|cluster|health)/,
    t("Create a service"),
    t("Change a service"),
    t("Remove a service"),
  ],
  [/drafts\/approve/, t("Approve a draft"), t("Approve a draft"), t("Approve a draft")],
  [/drafts\/reject/, t("Reject a draft"), t("Reject a draft"), t("Reject a draft")],
  [/drafts\/withdraw/, t("Withdraw a draft"), t("Withdraw a draft"), t("Withdraw a draft")],
  [/\/drafts/, t("Submit a draft"), t("Submit a draft"), t("Submit a draft")],
  [/ draft$/, t("Carry out a draft"), t("Carry out a draft"), t("Carry out a draft")],
  [/\/review/, t("Require a review"), t("Require a review"), t("Switch a review off")],
  [/namespace/, t("Create a namespace"), t("Change a namespace"), t("Remove a namespace")],
  [/permission/, t("Give a permission"), t("Give a permission"), t("Take a permission")],
  [/\/role/, t("Give a role"), t("Give a role"), t("Take a role")],
  [/login/, t("Log in"), t("Log in"), t("Log in")],
  [/\/auth/, t("Add a user"), t("Change a password"), t("Remove a user")],
  [
    /drain/,
    t("Take a node out of service"),
    t("Take a node out of service"),
    t("Put a node back into service"),
  ],
  [/connections|loader/, t("Move clients"), t("Move clients"), t("Move clients")],
  [/store\/copy/, t("Copy the store"), t("Copy the store"), t("Copy the store")],
];

/** What a request wanted, whether it got it or not. */
export function actionInWords(action: string): string {
  const found = subjects().find(([path]) => path.test(action));
  if (!found || action.startsWith("GET")) return action;
  return action.startsWith("DELETE") || action.includes("Remove")
    ? found[3]
    : action.startsWith("PUT") || action.startsWith("PATCH")
      ? found[2]
      : found[1];
}

/** The thing that a request was about, with a link if it has a page. */
export function About({ entry }: { entry: AuditEntry }) {
  const x = entry.parameters ?? {};
  const namespace = x.namespaceId || x.tenant || "public";
  if (x.dataId)
    return (
      <ConfigLink
        namespace={namespace}
        group={x.groupName ?? x.group ?? "DEFAULT_GROUP"}
        dataId={x.dataId}
      />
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
      </>
    );
  }
  if (instance) return <AddressLink address={instance} />;
  return <>{Object.values(x).join(" ")}</>;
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
            <span class="strong">{x.user}</span>
          ) : (
            <span class="faint">{t("no login")}</span>
          ),
      },
      {
        title: t("Action"),
        phone: "whole",
        cell: x => (
          <>
            {actionInWords(x.action)} <About entry={x} />
            {x.action.endsWith(" draft") && (
              <div class="soft">
                {phrase("by {0}, approved by {1}", x.parameters?.author, x.parameters?.approvedBy)}
              </div>
            )}
            {actionInWords(x.action) !== x.action && (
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
            <State kind="works">{t("done")}</State>
          ) : (
            <>
              <State kind="fails">{x.result === "refused" ? t("refused") : t("failed")}</State>
              <div class="small soft">{x.why}</div>
            </>
          ),
      },
      !isOfOne && {
        title: t("From"),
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
  `${JSON.stringify(x)} ${actionInWords(x.action)}`.toLowerCase().includes(text);

export const AuditPage: Page = () => {
  const [only, setOnly] = useState<Only>("changes");
  const [text, write] = useState("");
  const [to, search] = useState<number>();
  const fields = {
    node: "all",
    limit: 200,
    result: only === "refused" ? "refused" : undefined,
  };
  const newest = useLive<AllNodes<AuditAnswer>>(
    to === undefined ? "nacre/admin/audit" : undefined,
    fields,
  );
  const older = useRead<AllNodes<AuditAnswer>>(to === undefined ? undefined : "nacre/admin/audit", {
    ...fields,
    to,
  });
  const known = to === undefined ? newest : older;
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
                "{0} in this list, and {1}.",
                plural(entries.length - refused - entries.filter(isRead).length, "change"),
                <span class={refused > 0 ? "fails" : "works"}>{plural(refused, "refusal")}</span>,
              )}
            </>
          )
        }
      />
      {missing.length > 0 && (
        <p class="warns">{sentence("No answer from {0}.", missing.map(shortNode).join(", "))}</p>
      )}
      <div class="stack">
        <div class="row filters">
          <input
            class="field"
            type="search"
            aria-label={t("User, address or object")}
            placeholder={t("User, address or object")}
            value={text}
            onInput={e => write(e.currentTarget.value)}
          />
          <Choice<Only>
            legend={t("Show")}
            hideLegend
            options={[
              ["changes", t("Changes")],
              ["refused", t("Refused")],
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
          <p class="soft">{t("Nothing in this list matches.")}</p>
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
