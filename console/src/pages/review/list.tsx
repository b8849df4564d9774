/** Which drafts wait for an approval, and what became of the others? */
import { draftsPath } from "../../api/answers";
import { useLive } from "../../api/live";
import { useMe } from "../../api/me";
import { namespaceOf, to, type Place } from "../../frame/place";
import { ConfigLink, Head, optionsFor, Tabs, Terminal, When } from "../../parts/basics";
import { Namespace, namespaceName } from "../../parts/namespace";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { clock, phrase, plural, sentence, t } from "../../words/language";
import {
  awaitsApproval,
  isOpen,
  keyOfDraft,
  reviewPath,
  toDraft,
  type DraftRow,
  type Drafts,
  type Policies,
} from "./model";
import { DraftState, proposalText } from "./words";

function answerOf(namespace: string, open: DraftRow[], needsReview: boolean): string {
  if (open.length > 0)
    return sentence(
      "{0} in {1}: {2} awaiting approval, {3} scheduled.",
      plural(open.length, "open draft"),
      namespace,
      open.filter(awaitsApproval).length,
      open.filter(x => x.state === "scheduled" && !x.outdated).length,
    );
  return needsReview
    ? sentence("No open drafts in {0}.", namespace)
    : sentence("{0} doesn't require reviews, so changes are published directly.", namespace);
}

const DraftTable = ({ rows }: { rows: DraftRow[] }) => (
  <Table<DraftRow>
    label={t("Drafts")}
    keyOf={x => String(x.id)}
    rows={rows}
    columns={[
      { title: t("Draft"), cell: x => <a href={toDraft(x)}>{sentence("Draft {0}", x.id)}</a> },
      { title: t("Status"), phone: "side", cell: x => <DraftState draft={x} /> },
      { title: t("Configuration"), cell: x => <ConfigLink {...keyOfDraft(x)} /> },
      {
        title: t("Action"),
        phone: "whole",
        cell: x => (
          <>
            {proposalText(x)}
            <div class="soft">{x.message}</div>
          </>
        ),
      },
      {
        title: t("Author"),
        cell: x => (
          <>
            <span class="user-name">{x.author}</span>{" "}
            <span class="faint">
              <When at={x.submittedAt} />
            </span>
          </>
        ),
      },
      { title: t("Publish at"), cell: x => (x.publishAt ? clock(x.publishAt) : "–") },
    ]}
  />
);

export function DraftList({ place }: { place: Place }) {
  const me = useMe();
  const namespace = namespaceOf(place);
  const known = useLive<Drafts>(draftsPath, { state: "all" });
  const { answer: policies } = useLive<Policies>(reviewPath);
  if (!known.answer || !policies)
    return (
      <>
        <Head title={t("Reviews")} />
        <Waiting of={known} />
      </>
    );
  const all = known.answer.drafts;
  const here = all.filter(x => x.namespaceId === namespace);
  const open = here.filter(isOpen);
  const isClosed = place.query.get("tab") === "closed";
  const rows = isClosed ? here.filter(x => !isOpen(x)) : open;
  const needsReview = policies.namespaces.some(x => x.namespaceId === namespace);
  const others = new Set(all.filter(isOpen).map(x => x.namespaceId));
  others.delete(namespace);
  return (
    <>
      <Head title={t("Reviews")} answer={answerOf(namespaceName(namespace), open, needsReview)} />
      {here.length > 0 && (
        <Tabs
          current={isClosed ? "closed" : "open"}
          href={tab => to("drafts", "", { tab })}
          tabs={[
            { id: "open", title: t("Open drafts"), count: open.length },
            { id: "closed", title: t("Closed drafts"), count: here.length - open.length },
          ]}
        />
      )}
      {rows.length > 0 && <DraftTable rows={rows} />}
      {others.size > 0 && (
        <p class="row">
          {t("Other namespaces with open drafts:")}
          {[...others].map(ns => (
            <a key={ns} href={to("drafts", "", { ns })}>
              <Namespace id={ns} />
            </a>
          ))}
        </p>
      )}
      <p class="soft">
        {me.authentication
          ? phrase(
              "With reviews, the editor submits a draft that another user must approve. Administrators can enable this under {0}.",
              <a href={to("namespaces")}>{t("Namespaces")}</a>,
            )
          : t("Reviews require authentication, which is disabled.")}
      </p>
      <Terminal commands={[`nacre drafts${isClosed ? " --all" : ""}${optionsFor(namespace)}`]} />
    </>
  );
}
