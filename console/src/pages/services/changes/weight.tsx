/** Gives instances more or fewer requests than the others. */
import { useState } from "preact/hooks";
import { Command } from "../../../parts/basics";
import { Ask } from "../../../parts/dialog";
import { number, phrase, sentence, t } from "../../../words/language";
import type { Instance } from "../answers";
import { keyOf } from "../names";
import { Effects, usePreview } from "./effects";
import { useChange } from "./report";
import { commandsFor, nameOf, type Chosen } from "./subject";
import { optionsOf, Replaced, TermFields, usualTerms, wishOf } from "./terms";

/** The share of the requests that the chosen instances would get. Undefined if not all are known. */
function shareOf({ chosen, all, found }: Chosen, weight: number): number | undefined {
  if (found > all.length) return undefined;
  const own = new Set(chosen.map(keyOf));
  const others = all
    .filter(x => x.state === "available" && !own.has(keyOf(x)))
    .reduce((sum, x) => sum + (x.consumers?.weight ?? 0), 0);
  // An instance that is offline or unhealthy gets nothing, whatever its weight is.
  const taking = chosen.filter(x => x.state === "available" || x.state === "unweighted").length;
  const sum = weight * taking;
  return sum + others > 0 ? sum / (sum + others) : 0;
}

const parse = (text: string): number | undefined => {
  const value = Number(text);
  return text.trim() && value >= 0 && value <= 10_000 ? value : undefined;
};

export const weightOf = (x: Instance): number => (x.override ?? x.reported).weight;

export function WeightDialog(props: { subject: Chosen; onDone?: () => void }) {
  const { subject, rebase, apply } = useChange(props.subject, props.onDone);
  const { chosen } = subject;
  const [text, write] = useState(String(weightOf(chosen[0]!)));
  const current = [...new Set(chosen.map(weightOf))];
  const isDubbo = chosen.some(
    x => "dubbo" in x.reported.metadata || "dubbo.metadata.revision" in x.reported.metadata,
  );
  const [terms, setTerms] = useState(usualTerms);
  const weight = parse(text);
  const wish = weight === undefined ? null : { weight, ...wishOf(terms) };
  const preview = usePreview(subject, wish);
  const share = weight === undefined ? undefined : shareOf(subject, weight);
  return (
    <Ask
      title={sentence("Set weight of {0}", nameOf(subject))}
      confirm={t("Set weight")}
      isReady={!!wish && !!preview.effects}
      rebase={rebase}
      act={() => preview.verify().then(() => apply(wish!))}
    >
      <label class="wide">
        {t("Weight")}
        <input
          class="field"
          type="number"
          required
          min={0}
          max={10_000}
          step="any"
          value={text}
          onInput={e => write(e.currentTarget.value)}
        />
      </label>
      <p class="soft">
        {sentence("Current weight: {0}.", current.slice(0, 5).join(", "))}{" "}
        {t("The default is 1. An instance with weight 0 gets no requests.")}
      </p>
      {isDubbo && (
        <p class="warns strong">
          {t("Dubbo doesn't balance requests by this weight. Use Dubbo's own weight instead.")}
        </p>
      )}
      {share !== undefined && !isDubbo && (
        <p class="strong" role="status">
          {phrase("Share of requests: {0}%", number(share * 100, share < 0.1 ? 1 : 0))}
        </p>
      )}
      <Effects subject={subject} preview={preview} />
      <Replaced subject={subject} wish={{ weight: 0 }} />
      <TermFields value={terms} onChange={setTerms} />
      {commandsFor(subject, "weight", `${weight ?? "…"} ${optionsOf(terms)}`.trim()).map((x, i) => (
        <Command key={i} text={x} />
      ))}
    </Ask>
  );
}
