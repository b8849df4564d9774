/** Takes instances offline, or online again. */
import { useState } from "preact/hooks";
import { Command } from "../../../parts/basics";
import { Ask } from "../../../parts/dialog";
import { plural, sentence, t } from "../../../words/language";
import { addressOf } from "../names";
import { Effects, usePreview } from "./effects";
import { applyAndReport } from "./report";
import { commandsFor, isEverywhere, type Subject } from "./subject";
import { optionsOf, TermsPart, usualTerms, wishOf } from "./terms";

function titleOf(subject: Subject): string {
  if (isEverywhere(subject)) return sentence("Take {0} offline in all services?", subject.ip);
  const { chosen, service } = subject;
  return sentence(
    "Take {0} of {1} offline?",
    chosen.length === 1 ? addressOf(chosen[0]!) : plural(chosen.length, "instance"),
    service.name,
  );
}

const onlineTitleOf = ({ chosen }: Subject) =>
  sentence(
    "Put {0} online?",
    chosen.length === 1 ? addressOf(chosen[0]!) : plural(chosen.length, "instance"),
  );

export function SwitchDialog({
  subject,
  isOnline = false,
  onDone,
}: {
  subject: Subject;
  isOnline?: boolean;
  onDone?: () => void;
}) {
  const [terms, setTerms] = useState(usualTerms);
  const wish = { enabled: isOnline, ...wishOf(terms) };
  const preview = usePreview(subject, wish);
  const isLast =
    !isOnline && preview.effects?.some(x => x.availableBefore > 0 && x.availableAfter === 0);
  return (
    <Ask
      title={isOnline ? onlineTitleOf(subject) : titleOf(subject)}
      confirm={isOnline ? t("Put online") : t("Take offline")}
      kind={isLast ? "harm" : "main"}
      isReady={!!preview.effects}
      act={async () => {
        await preview.verify();
        await applyAndReport(subject, wish);
        onDone?.();
      }}
    >
      <Effects subject={subject} preview={preview} />
      {!isOnline && (
        <p class="soft">
          {t("Calls can still arrive: Spring's load balancer caches instances for about 35 s.")}
        </p>
      )}
      <TermsPart chosen={subject.chosen} wish={wish} value={terms} onChange={setTerms} />

      {commandsFor(subject, isOnline ? "online" : "offline", optionsOf(terms)).map((x, i) => (
        <Command key={i} text={x} />
      ))}
    </Ask>
  );
}
