/** A part of an override, with its own reason and end. */
import { clock, plural, sentence, t } from "../../words/language";
import type { OverridePart } from "./answers";
import { personOf } from "./names";

/** More changed values of metadata than this are only counted. */
const namedValuesMax = 2;

function whatOf({ part, weight = 0, metadata = {} }: OverridePart): string {
  if (part === "weight") return sentence("weight {0}", weight);
  if (part !== "metadata") return part === "online" ? t("online") : t("offline");
  const values = Object.entries(metadata).map(([key, value]) => `${key}=${value}`);
  return values.length > namedValuesMax
    ? plural(values.length, "metadata value")
    : values.join(", ");
}

const endOf = (x: OverridePart) => (x.until ? ` ${sentence("until {0}", clock(x.until))}` : "");
const whyOf = (x: OverridePart) => `${personOf(x.setBy)}${x.reason && `: ${x.reason}`}`;

export const partInWords = (x: OverridePart): string => `${whatOf(x)}${endOf(x)} (${whyOf(x)})`;

export const Part = ({ of: x }: { of: OverridePart }) => (
  <div>
    <span class="person strong">{whatOf(x)}</span>
    {endOf(x)}
    <div class="faint small long-name">{whyOf(x)}</div>
  </div>
);
