/** The dialog for a change of configurations. If it needs a review, it becomes a draft. */
import type { ComponentProps } from "preact";
import { useState } from "preact/hooks";
import { change, Refusal } from "../../api/node";
import { go, to } from "../../frame/place";
import { Command } from "../../parts/basics";
import { Ask, say } from "../../parts/dialog";
import { plural, sentence, t } from "../../words/language";
import { changedByOthers } from "../configurations/changes";
import { draftsPath, toDraft, useNeedsReview, type DraftRow } from "./model";
import type { Proposal } from "./proposals";
import { usePublishTime } from "./time-field";

interface Props extends ComponentProps<typeof Ask> {
  /** The same changes as those of `act`, in one namespace. */
  proposals: Proposal[];
  onSubmitted?: (() => void) | undefined;
  /** Set if the direct change can have a message. */
  onMessage?: (text: string) => void;
  /** The direct change in a terminal. */
  command?: string | false;
}

async function submit({ key, fields }: Proposal, message: string, publishAt: number) {
  try {
    return await change<DraftRow>("POST", draftsPath, { ...fields, message, publishAt });
  } catch (failed) {
    const isConflict = failed instanceof Refusal && failed.message.startsWith("Cas publish fail");
    throw isConflict ? changedByOthers(key.dataId) : failed;
  }
}

export function AskOrSubmit(props: Props) {
  const { proposals, onSubmitted, onMessage, command, children, ...direct } = props;
  const needsReview = useNeedsReview(proposals.map(x => x.key));
  const [message, write] = useState("");
  const time = usePublishTime(t("With the approval"));
  // After an error, another try must not submit these again.
  const [submitted] = useState<DraftRow[]>([]);
  const isReady = (direct.isReady ?? true) && needsReview !== undefined;
  if (!needsReview)
    return (
      <Ask {...direct} isReady={isReady}>
        {children}
        {onMessage && (
          <label class="wide">
            {t("Message for the history (optional)")}
            <input
              class="field"
              autocomplete="off"
              maxLength={1024}
              onInput={e => onMessage(e.currentTarget.value)}
            />
          </label>
        )}
        {command && <Command text={command} />}
      </Ask>
    );
  const act = async () => {
    for (const x of proposals.slice(submitted.length))
      submitted.push(await submit(x, message, time.at));
    onSubmitted?.();
    const first = submitted[0]!;
    go(submitted.length === 1 ? toDraft(first) : to("drafts", "", { ns: first.namespaceId }));
    say(sentence("Submitted for review: {0}", plural(submitted.length, "draft")));
  };
  return (
    <Ask
      {...direct}
      confirm={t("Submit for review")}
      kind="main"
      isReady={isReady && time.isReady}
      act={act}
    >
      {children}
      <p class="person">
        {t("This namespace requires a review. Nothing changes until another user approves this.")}
      </p>
      <label class="wide">
        {t("Message for the approver and the history")}
        <input class="field" maxLength={256} onInput={e => write(e.currentTarget.value)} />
      </label>
      {time.field}
    </Ask>
  );
}
