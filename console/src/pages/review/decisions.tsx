/** Approves, rejects or withdraws a draft. */
import { useState } from "preact/hooks";
import { draftsPath } from "../../api/answers";
import { useLive } from "../../api/live";
import { change } from "../../api/node";
import { changeSeen } from "../../api/unchanged";
import { Command, State } from "../../parts/basics";
import { Ask, say } from "../../parts/dialog";
import { namespaceName } from "../../parts/namespace";
import { clock, sentence, t } from "../../words/language";
import { DraftChanges, useDraftSyntax } from "./changes";
import type { ComparedDraft, DraftRow } from "./model";
import { usePublishTime } from "./time-field";
import { proposalText, startsRollout } from "./words";

/** It sends the digest of what it shows. */
export function ApproveDialog({ draft }: { draft: ComparedDraft }) {
  const { id, digest, dataId } = draft;
  const time = usePublishTime(t("Now"), draft.publishAt);
  const { isBroken } = useDraftSyntax(draft);
  const now = useLive<DraftRow>(`${draftsPath}/comparison`, { id }).answer ?? draft;
  const isOver = now.state !== "pending" || now.outdated;
  const act = async () => {
    const fields = { id, publishAt: time.at };
    const seen = { name: dataId, versions: [digest] };
    const done = (await changeSeen<DraftRow>("POST", `${draftsPath}/approve`, fields, seen)).value;
    say(
      done.publishAt
        ? sentence("Draft {0} is scheduled for {1}", id, clock(done.publishAt))
        : startsRollout(draft)
          ? sentence("Draft {0} was approved. Its rollout waits for the first step.", id)
          : sentence("Draft {0} was approved and published", id),
    );
  };
  return (
    <Ask
      title={sentence(
        "Approve the change to {0} in {1}?",
        dataId,
        namespaceName(draft.namespaceId),
      )}
      confirm={isBroken ? t("Approve anyway") : t("Approve")}
      kind={isBroken ? "harm" : "main"}
      isWide
      isReady={time.isReady && !isOver}
      act={act}
    >
      <p class="strong">{proposalText(draft)}</p>
      <DraftChanges draft={draft} isFirst />
      {time.field}
      <Command text={`nacre drafts approve ${id}`} />
      <p role="status" hidden={!isOver}>
        <State kind="fails">{t("This draft can no longer be approved.")}</State>
      </p>
    </Ask>
  );
}

export function RejectDialog({ draft: { id } }: { draft: DraftRow }) {
  const [reason, write] = useState("");
  const act = async () => {
    await change("POST", `${draftsPath}/reject`, { id, reason });
    say(sentence("Draft {0} was rejected", id));
  };
  return (
    <Ask title={sentence("Reject draft {0}?", id)} confirm={t("Reject")} act={act}>
      <p>{t("The draft will not be published and can't be reopened.")}</p>
      <label class="wide">
        {t("Reason (shown to the author)")}
        <input class="field" maxLength={256} onInput={e => write(e.currentTarget.value)} />
      </label>
      <Command text={`nacre drafts reject ${id}`} />
    </Ask>
  );
}

export function WithdrawDialog({ draft: { id } }: { draft: DraftRow }) {
  const act = async () => {
    await change("POST", `${draftsPath}/withdraw`, { id });
    say(sentence("Draft {0} was withdrawn", id));
  };
  return (
    <Ask title={sentence("Withdraw draft {0}?", id)} confirm={t("Withdraw")} act={act}>
      <p>{t("The draft will not be published and can't be reopened.")}</p>
      <Command text={`nacre drafts withdraw ${id}`} />
    </Ask>
  );
}
