/** Ends what people changed. */
import { Command } from "../../../parts/basics";
import { Ask } from "../../../parts/dialog";
import { phrase, plural, sentence, t } from "../../../words/language";
import { addressOf } from "../names";
import { Effects, usePreview } from "./effects";
import { applyAndReport } from "./report";
import { endingCommandsFor, isEverywhere, type Subject } from "./subject";
import { EarlierChange } from "./terms";

const shownMax = 5;

/** @param subject its `chosen` instances have been changed */
export function EndDialog({ subject, onDone }: { subject: Subject; onDone?: () => void }) {
  const { chosen } = subject;
  const preview = usePreview(subject, undefined);
  const subjectName = isEverywhere(subject)
    ? subject.ip
    : chosen.length === 1
      ? addressOf(chosen[0]!)
      : plural(chosen.length, "instance");
  return (
    <Ask
      title={
        chosen.length === 1
          ? sentence("Clear the override of {0}?", subjectName)
          : sentence("Clear the overrides of {0}?", subjectName)
      }
      confirm={t("Clear override")}
      isReady={!!preview.effects}
      act={async () => {
        await preview.verify();
        await applyAndReport(subject, undefined);
        onDone?.();
      }}
    >
      <p class="strong">{t("This restores the registered status, weight and metadata.")}</p>
      <Effects subject={subject} preview={preview} />
      <ul class="person">
        {chosen.slice(0, shownMax).map(x => (
          <li key={`${x.service}${x.instance}`}>
            <EarlierChange of={x} />
          </li>
        ))}
        {chosen.length > shownMax && (
          <li>{phrase("and {0}", plural(chosen.length - shownMax, "more instance"))}</li>
        )}
      </ul>
      {endingCommandsFor(subject).map(x => (
        <Command key={x} text={x} />
      ))}
    </Ask>
  );
}
