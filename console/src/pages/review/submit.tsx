/** The dialog for a change of configurations. If it needs a review, it becomes a draft. */
import type { ComponentProps } from "preact";
import { useState } from "preact/hooks";
import { draftsPath } from "../../api/answers";
import { change } from "../../api/node";
import { Conflict } from "../../api/unchanged";
import { go, to } from "../../frame/place";
import { Command } from "../../parts/basics";
import { Ask, say } from "../../parts/dialog";
import { plural, sentence, t } from "../../words/language";
import { namingConflict } from "../configurations/changes";
import { toDraft, useNeedsReview, type DraftRow } from "./model";
import type { Proposal } from "./proposals";
import { usePublishTime } from "./time-field";

interface Props extends ComponentProps<typeof Ask> {
  /** The same changes as those of `act`, in one namespace. */
  proposals: Proposal[];
  onSubmitted?: (() => void) | undefined;
  /** Set if the direct change can have a message. */
  onMessage?: (text: string) => void;
  /** Returns whether it has opened a dialog that resolves the conflict. */
  onConflict?: () => Promise<boolean>;
  /** The direct change in a terminal. */
  command?: string | false;
}

const submit = ({ key, fields }: Proposal, message: string, publishAt: number) =>
  namingConflict(key, change<DraftRow>("POST", draftsPath, { ...fields, message, publishAt }));

export function AskOrSubmit(props: Props) {
  const { proposals, onSubmitted, onMessage, onConflict, command, children, ...direct } = props;
  const needsReview = useNeedsReview(proposals.map(x => x.key));
  const [message, write] = useState("");
  const time = usePublishTime(t("On approval"));
  // After an error, another try must not submit these again.
  const [submitted] = useState<DraftRow[]>([]);
  const isReady = (direct.isReady ?? true) && needsReview !== undefined;
  const resolving = (act: () => Promise<unknown>) => () =>
    act().catch(async (failed: unknown) => {
      if (!(failed instanceof Conflict && (await onConflict?.()))) throw failed;
    });
  if (!needsReview)
    return (
      <Ask {...direct} isReady={isReady} act={resolving(direct.act)}>
        {children}
        {onMessage && (
          <label class="wide">
            {t("Change message (optional)")}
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
      act={resolving(act)}
    >
      {children}
      <p class="person">
        {t("This namespace requires reviews. Nothing changes until another user approves.")}
      </p>
      <label class="wide">
        {t("Change message")}
        <input class="field" maxLength={256} onInput={e => write(e.currentTarget.value)} />
      </label>
      {time.field}
    </Ask>
  );
}
