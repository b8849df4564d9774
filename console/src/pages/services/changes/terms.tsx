/** Why, and for how long: each change of instances can have both. */
import { Choice, quoted } from "../../../parts/basics";
import { phrase, plural, t } from "../../../words/language";
import { partInWords } from "../override-part";
import { replacedBy, type Wish } from "./overrides";
import { labelOf } from "./report";
import type { Subject } from "./subject";

export interface Terms {
  reason: string;
  /** Empty: until somebody ends it. */
  span: "15m" | "1h" | "4h" | "1d" | "";
}

export const usualTerms: Terms = { reason: "", span: "" };

export const wishOf = ({ reason, span }: Terms): Wish => ({
  reason: reason.trim(),
  for: span || undefined,
});

/** The same as options of a command. */
export const optionsOf = ({ reason, span }: Terms): string =>
  [reason.trim() && `--reason ${quoted(reason.trim())}`, span && `--for ${span}`]
    .filter(Boolean)
    .join(" ");

export function TermFields({ value, onChange }: { value: Terms; onChange: (x: Terms) => void }) {
  return (
    <>
      <label class="wide">
        {t("Reason (optional)")}{" "}
        <input
          class="field"
          maxLength={256}
          placeholder={t("For example: kernel update")}
          value={value.reason}
          onInput={e => onChange({ ...value, reason: e.currentTarget.value })}
        />
      </label>
      <Choice
        legend={t("Duration")}
        options={[
          ["", t("Until changed")],
          ["15m", t("15 min")],
          ["1h", t("1 h")],
          ["4h", t("4 h")],
          ["1d", t("1 day")],
        ]}
        value={value.span}
        onChange={span => onChange({ ...value, span })}
      />
    </>
  );
}

const shownMax = 5;

/** The parts of overrides that a wish replaces or ends. */
export function Replaced({ subject, wish }: { subject: Subject; wish: Wish }) {
  const changed = subject.chosen.filter(x => replacedBy(wish, x).length > 0);
  if (changed.length === 0) return null;
  return (
    <div class="long-name">
      <p class="soft">{t("This affects these existing overrides:")}</p>
      <ul class="person">
        {changed.slice(0, shownMax).map(x => (
          <li key={labelOf(subject, x)}>
            {labelOf(subject, x)}: {replacedBy(wish, x).map(partInWords).join(", ")}
          </li>
        ))}
        {changed.length > shownMax && (
          <li>{phrase("and {0}", plural(changed.length - shownMax, "more instance"))}</li>
        )}
      </ul>
    </div>
  );
}
