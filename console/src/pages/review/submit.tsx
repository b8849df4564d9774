/** The dialog for a change of configurations. If it needs a review, it becomes a draft. */
import type { ComponentProps } from "preact";
import { useState } from "preact/hooks";
import { draftsPath } from "../../api/answers";
import { change, Refusal, type Fields } from "../../api/node";
import { Conflict } from "../../api/unchanged";
import { go, to } from "../../frame/place";
import { Command } from "../../parts/basics";
import { Ask, say } from "../../parts/dialog";
import { plural, sentence, t } from "../../words/language";
import { namingConflict } from "../configurations/changes";
import type { Verdict } from "../configurations/syntax";
import { toDraft, useNeedsReview, type DraftRow } from "./model";
import type { Proposal } from "./proposals";
import { usePublishTime } from "./time-field";

interface Props extends Omit<ComponentProps<typeof Ask>, "act"> {
  /** @param force the user has confirmed a broken content */
  act: (force: boolean) => Promise<unknown>;
  /** About the content that is published. */
  syntax?: Verdict;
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

const submit = ({ key, fields }: Proposal, more: Fields) =>
  namingConflict(key, change<DraftRow>("POST", draftsPath, { ...fields, ...more }));

export function AskOrSubmit(props: Props) {
  const { proposals, onSubmitted, onMessage, onConflict, command, syntax, children, ...direct } =
    props;
  const needsReview = useNeedsReview(proposals.map(x => x.key));
  const [message, write] = useState("");
  const time = usePublishTime(t("On approval"));
  // After an error, another try must not submit these again.
  const [submitted] = useState<DraftRow[]>([]);
  // If the check has failed, only the refusal of the change shows that the content is broken.
  const [wasRefused, setRefused] = useState(false);
  const force = wasRefused || !!syntax?.isBroken;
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
    });
  if (!needsReview)
    return (
      <Ask
        {...direct}
        {...(force && { confirm: t("Publish anyway"), kind: "harm" })}
        isReady={isReady}
        act={resolving(() => direct.act(force))}
      >
        {verdict}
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
        {command && <Command text={force ? `${command} --force` : command} />}
      </Ask>
    );
  const act = async () => {
    for (const x of proposals.slice(submitted.length))
      submitted.push(await submit(x, { message, publishAt: time.at, ...(force && { force }) }));
    onSubmitted?.();
    const first = submitted[0]!;
    go(submitted.length === 1 ? toDraft(first) : to("drafts", "", { ns: first.namespaceId }));
    say(sentence("Submitted for review: {0}", plural(submitted.length, "draft")));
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
      <label class="wide">
        {t("Change message")}
        <input class="field" maxLength={256} onInput={e => write(e.currentTarget.value)} />
      </label>
      {time.field}
    </Ask>
  );
}
