/** One draft: what it changes, and who has decided about it. */
import type { ComponentChildren } from "preact";
import { draftsPath } from "../../api/answers";
import { useLive } from "../../api/live";
import { useMe } from "../../api/me";
import { go, to, toConfig } from "../../frame/place";
import { Act } from "../../parts/act";
import { Button, ButtonLink, ConfigLink, Head, quoted, Terminal, When } from "../../parts/basics";
import { openDialog } from "../../parts/dialog";
import { Namespace } from "../../parts/namespace";
import { MissingPage, Waiting } from "../../parts/waiting";
import { exactTime, phrase, sentence, t } from "../../words/language";
import { tagOf, type Target } from "../configurations/changes";
import { readDraft, writeDraft } from "../configurations/drafts";
import { detailsIn } from "../configurations/model";
import { mayChange } from "../configurations/rights";
import { toRollout } from "../configurations/rollouts";
import { DraftChanges } from "./changes";
import { ApproveDialog, RejectDialog, WithdrawDialog } from "./decisions";
import { awaitsApproval, isOpen, keyOfDraft, type ComparedDraft } from "./model";
import { DraftState, proposalText, startsRollout } from "./words";

function answerOf(x: ComparedDraft): ComponentChildren {
  const when = <When at={x.changedAt} />;
  const time = exactTime(x.publishAt ?? 0);
  if (x.outdated)
    return t(
      "This draft can't be published, because the configuration has changed since it was submitted.",
    );
  switch (x.state) {
    case "pending":
      return x.publishAt
        ? sentence("Awaiting approval by a user other than {0}. Planned for {1}.", x.author, time)
        : sentence("Awaiting approval by a user other than {0}.", x.author);
    case "scheduled":
      return phrase("Approved by {0} {1}. Scheduled for {2}.", x.approvedBy, when, time);
    case "published":
      return phrase(
        startsRollout(x)
          ? "Approved by {0}. The rollout started {1}."
          : "Approved by {0} and published {1}.",
        x.approvedBy,
        when,
      );
    case "rejected":
      return phrase("Rejected by {0} {1}.", x.closedBy, when);
    case "withdrawn":
      return phrase("Withdrawn by {0} {1}.", x.closedBy, when);
    case "failed":
      return phrase("Approved by {0}, but publishing failed at {1}.", x.approvedBy, time);
  }
}

/** Puts the text into the editor. If it is outdated, the editor offers to merge it. */
function editAgain(x: ComparedDraft): void {
  const key = keyOfDraft(x);
  const contentIn = (y = x.proposed!) => ({ text: y.content, details: detailsIn(y.details) });
  const base = x.current && !x.baseChanged ? contentIn(x.formal ?? x.current) : undefined;
  const audience: Target =
    x.gray === "beta"
      ? { kind: "addresses", clients: x.proposed!.clients }
      : x.gray.startsWith("tag_")
        ? { kind: "tag", tag: tagOf(x.gray) }
        : { kind: "all", isInSteps: startsRollout(x) };
  writeDraft(key, { ...contentIn(), base, entered: { audience, message: x.message } });
  go(toConfig(key.namespace, key.group, key.dataId));
}

function Actions({ draft }: { draft: ComparedDraft }) {
  const me = useMe();
  const key = keyOfDraft(draft);
  const isOwn = draft.own;
  const canDecide = !!me.user && !isOwn && isOpen(draft) && mayChange(me, key);
  const isOver = !isOpen(draft) || draft.outdated;
  return (
    <>
      {isOwn && isOver && draft.proposed && !readDraft(key) && (
        <Button onClick={() => editAgain(draft)}>{t("Edit again")}</Button>
      )}
      {isOwn && isOpen(draft) && (
        <Act onClick={() => openDialog(<WithdrawDialog draft={draft} />)}>{t("Withdraw…")}</Act>
      )}
      {canDecide && (
        <Act onClick={() => openDialog(<RejectDialog draft={draft} />)}>{t("Reject…")}</Act>
      )}
      {canDecide && awaitsApproval(draft) && (
        <Act kind="main" onClick={() => openDialog(<ApproveDialog draft={draft} />)}>
          {t("Approve…")}
        </Act>
      )}
    </>
  );
}

export function DraftPage({ id }: { id: string }) {
  const known = useLive<ComparedDraft>(`${draftsPath}/comparison`, { id });
  const draft = known.answer;
  if (known.refusal?.status === 404)
    return (
      <MissingPage
        answer={sentence("Draft {0} doesn't exist.", id)}
        hint={t("Only the most recent closed drafts are kept.")}
        command="nacre drafts --all"
      />
    );
  if (!draft)
    return (
      <>
        <Head title={sentence("Draft {0}", id)} />
        <Waiting of={known} />
      </>
    );
  const key = keyOfDraft(draft);
  return (
    <>
      <Head
        crumbs={[
          <a href={to("drafts", "", { ns: key.namespace })}>{t("Reviews")}</a>,
          <Namespace id={key.namespace} />,
          key.group,
          draft.current || isOpen(draft) ? <ConfigLink {...key} /> : key.dataId,
        ]}
        title={sentence("Draft {0}", draft.id)}
        answer={answerOf(draft)}
        actions={<Actions draft={draft} />}
      />
      <div class="effect">
        <p class="row apart">
          <strong>{proposalText(draft)}</strong>
          <DraftState draft={draft} />
        </p>
        {draft.message && <p>{draft.message}</p>}
        <p class="soft">
          {phrase("Submitted by {0} {1}.", draft.author, <When at={draft.submittedAt} />)}
        </p>
        {draft.reason && <p>{sentence("Reason: {0}", draft.reason)}</p>}
      </div>
      {draft.state === "published" ? (
        <p class="row">
          {startsRollout(draft) && (
            <ButtonLink href={toRollout(key)}>{t("View gray versions")}</ButtonLink>
          )}
          <ButtonLink href={toConfig(key.namespace, key.group, key.dataId, "history")}>
            {t("View in history")}
          </ButtonLink>
        </p>
      ) : (
        <DraftChanges draft={draft} />
      )}
      <Terminal commands={[`nacre drafts show ${quoted(id)}`]} />
    </>
  );
}
