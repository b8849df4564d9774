/** Takes instances offline, or online again. */
import { useState } from "preact/hooks";
import { Choice, Command } from "../../../parts/basics";
import { Ask } from "../../../parts/dialog";
import { sentence, t } from "../../../words/language";
import { Effects, usePreview } from "./effects";
import type { Wish } from "./overrides";
import { useChange } from "./report";
import { commandsFor, endingCommandsFor, isEverywhere, nameOf, type Subject } from "./subject";
import { optionsOf, Replaced, TermFields, usualTerms, wishOf } from "./terms";

const titleOf = (subject: Subject): string =>
  isEverywhere(subject)
    ? sentence("Take {0} offline in all services?", subject.ip)
    : sentence("Take {0} of {1} offline?", nameOf(subject), subject.service.name);

function reasonsOf({ chosen }: Subject): string[] {
  const parts = chosen.flatMap(x => x.override?.parts ?? []);
  return [...new Set(parts.filter(x => x.part === "offline").map(x => x.reason))];
}

export function SwitchDialog(props: { subject: Subject; isOnline?: boolean; onDone?: () => void }) {
  const { isOnline = false } = props;
  const { subject, rebase, apply } = useChange(props.subject, props.onDone);
  const [terms, setTerms] = useState(usualTerms);
  /** The reason of the only entry that ends. */
  const [only, choose] = useState<string>();
  const reasons = reasonsOf(subject);
  const endsOne = only !== undefined;
  const wish: Wish = endsOne
    ? { part: "offline", reason: only }
    : { enabled: isOnline, ...wishOf(terms) };
  const commands = endsOne
    ? endingCommandsFor(subject, only)
    : commandsFor(subject, isOnline ? "online" : "offline", optionsOf(terms));
  // Going online only leaves an override if it overrules the client.
  const hasTerms = !isOnline || (!endsOne && subject.chosen.some(x => !x.reported.enabled));
  const preview = usePreview(subject, wish);
  const isLast =
    !isOnline && preview.effects?.some(x => x.availableBefore > 0 && x.availableAfter === 0);
  return (
    <Ask
      title={isOnline ? sentence("Put {0} online?", nameOf(subject)) : titleOf(subject)}
      confirm={endsOne ? t("End entry") : isOnline ? t("Put online") : t("Take offline")}
      kind={isLast ? "harm" : "main"}
      isReady={!!preview.effects}
      rebase={rebase}
      act={() => preview.verify().then(() => apply(wish))}
    >
      {isOnline && (reasons.length > 1 || endsOne) && (
        <Choice
          legend={t("Offline entries to end")}
          options={[
            ["", t("All")],
            ...reasons.map((x): [string, string] => [`=${x}`, x || t("no reason")]),
          ]}
          value={endsOne ? `=${only}` : ""}
          onChange={x => choose(x ? x.slice(1) : undefined)}
        />
      )}
      <Effects subject={subject} preview={preview} />
      {!isOnline && (
        <p class="soft">
          {t("Calls can still arrive: Spring's load balancer caches instances for about 35 s.")}
        </p>
      )}
      <Replaced subject={subject} wish={wish} />
      {hasTerms && <TermFields value={terms} onChange={setTerms} />}
      {commands.map((x, i) => (
        <Command key={i} text={x} />
      ))}
    </Ask>
  );
}
