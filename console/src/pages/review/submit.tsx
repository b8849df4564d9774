/** The dialog for a change of configurations. If it needs a review, it becomes a draft. */
import type { ComponentProps } from "preact";
import { useState } from "preact/hooks";
import { draftsPath } from "../../api/answers";
import { Refusal, type Fields } from "../../api/node";
import { Conflict } from "../../api/unchanged";
import { go, to } from "../../frame/place";
import { Command } from "../../parts/basics";
import { Ask, say } from "../../parts/dialog";
import { plural, sentence, t } from "../../words/language";
import { sendEach, sendSeen } from "../configurations/changes";
import type { Verdict } from "../configurations/syntax";
import { toDraft, useNeedsReview, type DraftRow } from "./model";
import type { Proposal } from "./proposals";
import { usePublishTime } from "./time-field";

interface Props extends Omit<ComponentProps<typeof Ask>, "act"> {
  /** @param more the message, and `force` if the user has confirmed a broken content */
  act: (more: Fields) => Promise<unknown>;
  /** About the content that is published. */
  syntax?: Verdict;
  /** The same changes as those of `act`, in one namespace. */
  proposals: Proposal[];
  onSubmitted?: (() => void) | undefined;
  /** The message and its setter, if the direct change can have one too. */
  typed?: [string, (text: string) => void];
  /** Returns whether it now shows the new version. */
  onConflict?: () => Promise<boolean>;
  /** The direct change in a terminal. */
  command?: string | false;
}

export function AskOrSubmit(props: Props) {
  const { proposals, onSubmitted, typed, onConflict, command, syntax, children, ...direct } = props;
  const needsReview = useNeedsReview(proposals.map(x => x.key));
  const own = useState("");
  const [message, write] = typed ?? own;
  const time = usePublishTime(t("On approval"));
  // If the check has failed, only the refusal of the change shows that the content is broken.
  const [wasRefused, setRefused] = useState(false);
  const force = wasRefused || !!syntax?.isBroken;
  const more = { message: message.trim() || undefined, force: force || undefined };
  const isReady = (direct.isReady ?? true) && needsReview !== undefined && !syntax?.isAwaited;
  const verdict = (
    <>
      {syntax?.notice}
      {syntax?.isRefused && (
        <p class="warns">
          {t(
            "This namespace refuses broken configurations. You can override that, and the audit log will show it.",
          )}
        </p>
      )}
    </>
  );
  const resolving = (act: () => Promise<unknown>) => () =>
    act().catch(async (failed: unknown) => {
      if (failed instanceof Refusal && failed.has("forceHint")) setRefused(true);
      if (!(failed instanceof Conflict && (await onConflict?.()))) throw failed;
      throw new Error(`${failed.message} ${t("This dialog now shows the new version.")}`);
    });
  const messageField = (title: string, maxLength: number) => (
    <label class="wide">
      {title}
      <input
        class="field"
        autocomplete="off"
        value={message}
        maxLength={maxLength}
        onInput={e => write(e.currentTarget.value)}
      />
    </label>
  );
  if (!needsReview)
    return (
      <Ask
        {...direct}
        {...(force && { confirm: t("Publish anyway"), kind: "harm" })}
        isReady={isReady}
        act={resolving(() => direct.act(more))}
      >
        {verdict}
        {children}
        {typed && messageField(t("Change message (optional)"), 1024)}
        {command && <Command text={force ? `${command} --force` : command} />}
      </Ask>
    );
  const act = async () => {
    const { done, complaint } = await sendEach(proposals, x =>
      sendSeen<DraftRow>("POST", draftsPath, x, { ...more, publishAt: time.at, action: x.action }),
    );
    onSubmitted?.();
    const ns = proposals[0]!.key.namespace;
    go(done.length === 1 ? toDraft(done[0]!.value) : to("drafts", "", { ns }));
    const result = sentence("Submitted for review: {0}", plural(done.length, "draft"));
    say(complaint ? `${result}. ${complaint}` : result);
  };
  return (
    <Ask
      {...direct}
      confirm={force ? t("Submit anyway") : t("Submit for review")}
      kind={force ? "harm" : "main"}
      isReady={isReady && time.isReady}
      act={resolving(act)}
    >
      {verdict}
      {children}
      <p class="person">
        {t("This namespace requires reviews. Nothing changes until another user approves.")}
      </p>
      {messageField(t("Change message"), 256)}
      {time.field}
    </Ask>
  );
}
