/** Why, and for how long: each change of instances can have both. */
import { Choice, quoted } from "../../../parts/basics";
import { sentence, t } from "../../../words/language";
import { aboutChange } from "../answer";
import type { Instance } from "../answers";
import { addressOf } from "../names";
import type { Wish } from "./overrides";
import { keepsTerms } from "./subject";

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

function TermFields({ value, onChange }: { value: Terms; onChange: (x: Terms) => void }) {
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

const shownMax = 3;

/** An instance has one reason and one end for all its changes: says which ones get new ones. */
function EarlierChanges({ of: instances }: { of: Instance[] }) {
  const changed = instances.filter(x => x.override);
  if (changed.length === 0) return null;
  return (
    <div class="person">
      {changed.slice(0, shownMax).map(x => (
        <p key={x.instance}>
          <EarlierChange of={x} />
        </p>
      ))}
      <p>{t("The new reason and duration apply to the whole override.")}</p>
    </div>
  );
}

export function EarlierChange({ of: x }: { of: Instance }) {
  const { enabled, weight } = x.override!;
  const hasWeight = enabled || weight !== x.reported.weight;
  const what = [!enabled && t("is offline"), hasWeight && sentence("has weight {0}", weight)]
    .filter(Boolean)
    .join(", ");
  return <>{aboutChange(addressOf(x), what, x.override!)}</>;
}

/** The fields for reason and duration, and what they mean for existing overrides. */
export function TermsPart({
  chosen,
  wish,
  value,
  onChange,
}: {
  chosen: Instance[];
  wish: Wish;
  value: Terms;
  onChange: (x: Terms) => void;
}) {
  const others = chosen.filter(x => !keepsTerms(x, wish));
  const keepsStatus = wish.enabled === undefined;
  return (
    <>
      {keepsStatus && others.length < chosen.length && (
        <p class="person">{t("Offline instances stay offline, with their reason and duration.")}</p>
      )}
      {keepsStatus && others.length > 0 && (
        <p class="soft">
          {t(
            "As in Nacos, an override also fixes the status and the weight. The application can't change them until you clear it.",
          )}
        </p>
      )}
      <EarlierChanges of={others} />
      {others.length > 0 && <TermFields value={value} onChange={onChange} />}
    </>
  );
}
