import { sentence, t } from "../../words/language";
import { Unreadable } from "../formats/unreadable";
import { checkTags } from "../formats/xml";
import type { Mistake } from "./mistake";

/** The place in the texts of browsers: "error on line 3 at column 8: …", "Line Number 3, Column 8". */
const place = /line (?:number )?(\d+)(?: at|,) column (\d+):?\s*([^\n]*)/i;

/** What the browser complains about. Only it knows all rules. */
function otherMistakes(text: string): Mistake[] {
  const complaint = new DOMParser()
    .parseFromString(text, "application/xml")
    .querySelector("parsererror")?.textContent;
  if (!complaint) return [];
  const found = place.exec(complaint);
  const lines = text.split("\n");
  const line = Math.min(Number(found?.[1] ?? 1), lines.length);
  const start = lines.slice(0, line - 1).reduce((sum, x) => sum + x.length + 1, 0);
  const end = start + lines[line - 1]!.length;
  const at = Math.min(Math.max(start, start + Number(found?.[2] ?? 1) - 1), end);
  // Firefox names the reason before the place.
  const reason = found?.[3] || /Error: ([^\n]*)/.exec(complaint)?.[1];
  return [
    {
      from: at === end ? start : at,
      to: end,
      text: reason ? sentence("Invalid XML: {0}", reason) : t("Invalid XML"),
    },
  ];
}

export function mistakesInXml(text: string): Mistake[] {
  try {
    // First, because the browser's complaint has styles that the content security policy forbids.
    checkTags(text);
    return otherMistakes(text);
  } catch (found) {
    if (!(found instanceof Unreadable)) throw found;
    return [{ from: found.from, to: found.to, text: found.message }];
  }
}
