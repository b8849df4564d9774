/** Which version of a prompt, skill or AgentSpec do clients get, and what is in it? */
import type { VNode } from "preact";
import { useLive } from "../../api/live";
import { useMe } from "../../api/me";
import { go, to } from "../../frame/place";
import { Act } from "../../parts/act";
import { Head, State, Tabs, Tag, Terminal, When } from "../../parts/basics";
import { openDialog, say } from "../../parts/dialog";
import { Table } from "../../parts/table";
import { MissingPage, Waiting } from "../../parts/waiting";
import { clock, phrase, sentence, t } from "../../words/language";
import { curl } from "../services/curl";
import { LabelDialog, RemoveLabelDialog } from "./label-dialogs";
import { PromptDialog, readStart } from "./prompt-dialog";
import { compareDraft, RollBackDialog, SubmitDialog } from "./release-dialogs";
import { Files, PromptContent } from "./resource-content";
import {
  callOf,
  detailsCallOf,
  fieldsOf,
  latestLabel,
  resourceKinds,
  resourceOf,
  toResource,
  type OpenRequest,
  type Resource,
  type ResourceAnswer,
  type ResourceName,
  type Version,
} from "./resources";
import { mayChangeAi, useNeedsDraft } from "./rights";

interface Props {
  of: ResourceName;
  resource: Resource;
}

function VersionState({ of: x }: { of: Version | undefined }) {
  if (x?.status === "online") return <State kind="works">{t("online|version")}</State>;
  if (x?.status === "draft") return <State kind="person">{t("draft|version")}</State>;
  return <State kind="idle">{t("offline")}</State>;
}

function LabelsOf({ resource, version }: { resource: Resource; version: string }) {
  const labels = [...resource.labels].filter(([, x]) => x === version);
  if (labels.length === 0) return null;
  return (
    <span class="row labels">
      {labels.map(([label]) => (
        <Tag key={label}>{label}</Tag>
      ))}
    </span>
  );
}

const VersionLink = ({ of, version }: { of: ResourceName; version: string }) => (
  <a href={toResource(of, { version })}>
    <code>{version}</code>
  </a>
);

function Content({ of, resource, shown, file }: Props & { shown: Version; file: string | null }) {
  const { version } = shown;
  // An upload can replace the content of a draft.
  const key = `${version} ${shown.changedAt}`;
  return (
    <>
      <div class="row">
        <label class="row">
          <span class="soft">{t("Version")}</span>
          <select
            class="field"
            value={version}
            onChange={e => go(toResource(of, { version: e.currentTarget.value, file: file ?? "" }))}
          >
            {resource.versions.map(x => (
              <option key={x.version}>{x.version}</option>
            ))}
          </select>
        </label>
        <VersionState of={shown} />
        <LabelsOf resource={resource} version={version} />
      </div>
      {of.kind === "prompt" ? (
        <PromptContent key={key} of={of} version={version} />
      ) : (
        <Files key={key} of={of} version={version} path={file} />
      )}
    </>
  );
}

const Versions = ({ of, resource }: Props) => (
  <Table
    key={resource.versions[0]?.version} // a table would put a new version last
    label={t("Versions")}
    rows={resource.versions}
    keyOf={x => x.version}
    columns={[
      { title: t("Version"), cell: x => <VersionLink of={of} version={x.version} /> },
      { title: t("Status"), phone: "side", cell: x => <VersionState of={x} /> },
      {
        title: t("Labels"),
        phone: "whole",
        cell: x => <LabelsOf resource={resource} version={x.version} />,
      },
      {
        title: t("Message"),
        phone: "whole",
        cell: x => x.message && <span class="prose">{x.message}</span>,
      },
      { title: t("Author"), cell: x => x.author },
      resource.versions.some(x => x.approvedBy) && {
        title: t("Approved by"),
        cell: x => x.approvedBy,
      },
      { title: t("Time"), cell: x => <When at={x.changedAt} /> },
    ]}
  />
);

function Labels(props: Props) {
  const { of, resource } = props;
  const mayChange = mayChangeAi(useMe(), of.namespace, of.name);
  const online = resource.versions.filter(x => x.status === "online");
  return (
    <section class="stack">
      {resource.labels.size === 0 ? (
        <p class="soft">{t("No labels.")}</p>
      ) : (
        <Table
          label={t("Labels")}
          rows={[...resource.labels].map(([label, version]) => ({ label, version }))}
          keyOf={x => x.label}
          columns={[
            { title: t("Label"), cell: x => <span class="prose">{x.label}</span> },
            { title: t("Version"), cell: x => <VersionLink of={of} version={x.version} /> },
            {
              title: t("Status"),
              phone: "side",
              cell: x => <VersionState of={resource.versions.find(y => y.version === x.version)} />,
            },
            mayChange && {
              title: "",
              kind: "number",
              phone: "whole",
              cell: ({ label, version }) => (
                <div class="row right">
                  {online.some(x => x.version !== version) && (
                    <Act
                      kind="tiny"
                      onClick={() => openDialog(<LabelDialog {...props} label={label} />)}
                    >
                      {t("Move…")}
                    </Act>
                  )}
                  {label !== latestLabel && (
                    <Act
                      kind="tiny"
                      onClick={() => openDialog(<RemoveLabelDialog {...props} label={label} />)}
                    >
                      {t("Remove…")}
                    </Act>
                  )}
                </div>
              ),
            },
          ]}
        />
      )}
      {mayChange && online.length > 0 && (
        <Act onClick={() => openDialog(<LabelDialog {...props} />)}>{t("Add label…")}</Act>
      )}
    </section>
  );
}

function whatClientsGet(x: Resource): string {
  if (!x.isEnabled) return t("It is disabled, so clients get no version.");
  return x.latest
    ? sentence("Clients get version {0} by default.", x.latest)
    : t("No version is online, so clients get none.");
}

function RequestLine({ of: { what, by, until } }: { of: OpenRequest }) {
  if (until < Date.now()) return null;
  const isDeletion = what === "delete it";
  const version = /^put (.*) online$/.exec(what)?.[1];
  return (
    <p class="warns">
      {phrase(
        "{0} has asked to {1}. Another user can confirm that with {2} until {3}.",
        by,
        version
          ? sentence("put {0} online", version)
          : isDeletion
            ? t("delete it")
            : t("enable it"),
        <code>{isDeletion ? "nacre ai remove" : "nacre ai online"}</code>,
        clock(until),
      )}
    </p>
  );
}

function Actions(props: Props & { shown: string | undefined }) {
  const { of, resource, shown } = props;
  const needsDraft = useNeedsDraft(of);
  const openAfter = <T,>(read: Promise<T | undefined>, dialog: (x: T) => VNode) =>
    void read.then(
      x => x && openDialog(dialog(x)),
      (failed: unknown) => say((failed as Error).message),
    );
  const submit = () => openAfter(compareDraft(of), x => <SubmitDialog of={of} first={x} />);
  const publish = () =>
    openAfter(readStart(of, resource, shown), x => (
      <PromptDialog namespace={of.namespace} start={x} />
    ));
  return (
    <>
      {resource.versions.filter(x => x.status === "online").length > 1 && (
        <Act onClick={() => openDialog(<RollBackDialog {...props} />)}>{t("Roll back…")}</Act>
      )}
      {of.kind === "prompt" && (
        <Act {...(!resource.draft && { kind: "main" })} onClick={publish}>
          {needsDraft ? t("Create draft…") : t("Publish version…")}
        </Act>
      )}
      {resource.draft && (
        <Act kind="main" onClick={submit}>
          {t("Submit draft…")}
        </Act>
      )}
    </>
  );
}

export function ResourcePage({ of, query }: { of: ResourceName; query: URLSearchParams }) {
  const me = useMe();
  const known = useLive<ResourceAnswer>(detailsCallOf(of.kind), fieldsOf(of));
  const command = (path: string, fields = fieldsOf(of)) =>
    curl("GET", path, fields, me.authentication);
  if (known.refusal?.status === 404)
    return (
      <MissingPage
        answer={sentence("{0} doesn't exist in this namespace.", of.name)}
        command={command(callOf(of.kind, "/list"), { namespaceId: of.namespace })}
      />
    );
  if (!known.answer) return <Waiting of={known} />;
  const resource = resourceOf(known.answer);
  const { versions, labels } = resource;
  const wanted = query.get("version") ?? resource.latest ?? versions[0]?.version;
  const shown = versions.find(x => x.version === wanted);
  const tab = ["versions", "labels"].find(x => x === query.get("tab")) ?? "content";
  return (
    <>
      <Head
        crumbs={[<a href={to("ai")}>{t("AI registry")}</a>, resourceKinds[of.kind].title()]}
        title={of.name}
        answer={whatClientsGet(resource)}
        actions={
          mayChangeAi(me, of.namespace, of.name) && (
            <Actions of={of} resource={resource} shown={shown?.version} />
          )
        }
      />
      {resource.description && <p class="soft prose">{resource.description}</p>}
      {resource.request && <RequestLine of={resource.request} />}
      <Tabs
        tabs={[
          { id: "content", title: t("Content") },
          { id: "versions", title: t("Versions"), count: versions.length },
          { id: "labels", title: t("Labels"), count: labels.size },
        ]}
        current={tab}
        href={id => toResource(of, { tab: id })}
      />
      {tab === "versions" && <Versions of={of} resource={resource} />}
      {tab === "labels" && <Labels of={of} resource={resource} />}
      {tab === "content" &&
        (shown ? (
          <Content of={of} resource={resource} shown={shown} file={query.get("file")} />
        ) : (
          <p class="soft">{wanted ? t("This version doesn't exist.") : t("No versions.")}</p>
        ))}
      <Terminal
        commands={[
          tab === "content" && shown
            ? command(callOf(of.kind, "/version"), fieldsOf(of, { version: shown.version }))
            : command(detailsCallOf(of.kind)),
        ]}
      />
    </>
  );
}
