/** Ends what people changed. */
import { Command } from "../../../parts/basics";
import { Ask } from "../../../parts/dialog";
import { sentence, t } from "../../../words/language";
import { Effects, usePreview } from "./effects";
import { useChange } from "./report";
import { endingCommandsFor, isEverywhere, nameOf, type Subject } from "./subject";
import { Replaced } from "./terms";

/** Its `chosen` instances have been changed. */
export function EndDialog(props: { subject: Subject; onDone?: () => void }) {
  const { subject, rebase, apply } = useChange(props.subject, props.onDone);
  const preview = usePreview(subject, {});
  const subjectName = isEverywhere(subject) ? subject.ip : nameOf(subject);
  return (
    <Ask
      title={
        subject.chosen.length === 1
          ? sentence("Clear the override of {0}?", subjectName)
          : sentence("Clear the overrides of {0}?", subjectName)
      }
      confirm={t("Clear override")}
      isReady={!!preview.effects}
      rebase={rebase}
      act={() => preview.verify().then(() => apply({}))}
    >
      <p class="strong">{t("This restores the registered status, weight and metadata.")}</p>
      <Effects subject={subject} preview={preview} />
      <Replaced subject={subject} wish={{}} />
      {endingCommandsFor(subject).map(x => (
        <Command key={x} text={x} />
      ))}
    </Ask>
  );
}
