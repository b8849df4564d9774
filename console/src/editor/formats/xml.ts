/** Looks for the usual mistakes in XML: tags that don't match, and attributes without quotes. */
import { sentence, t } from "../../words/language";
import { lineAt } from "../mistakes/mistake";
import { Unreadable } from "./unreadable";

/** Parts whose content doesn't matter, with their ends. */
const skipped: [string, string][] = [
  ["<!--", "-->"],
  ["<![CDATA[", "]]>"],
  ["<?", "?>"],
];
const doctype = /<!DOCTYPE[^[>]*(?:\[[^\]]*\]\s*)?>/y;
const tag = /<(\/?)([^\s/>="'<]+)((?:\s+[^\s/>="'<]+\s*=\s*(?:"[^"<]*"|'[^'<]*'))*)\s*(\/?)>/y;
const reference = /&(?!(?:[\w:.-]+|#\d+|#x[\da-f]+);)/i;

interface Open {
  name: string;
  at: number;
}

/** The end of the tag or other part that starts at `from`. */
function endOf(text: string, from: number, open: Open[]): number {
  for (const [start, end] of skipped) {
    if (!text.startsWith(start, from)) continue;
    const at = text.indexOf(end, from + start.length);
    if (at < 0) throw new Unreadable(sentence("Expected {0}", end), from, from + 4);
    return at + end.length;
  }
  doctype.lastIndex = from;
  if (doctype.test(text)) return doctype.lastIndex;
  tag.lastIndex = from;
  const [whole, closes, name = "", , isEmpty] = tag.exec(text) ?? [];
  if (!whole) {
    const end = text.slice(from).search(/[>\n]|$/);
    throw new Unreadable(t("Incomplete tag or unquoted attribute"), from, from + end + 1);
  }
  if (closes) {
    const last = open.pop();
    if (last?.name !== name)
      throw new Unreadable(
        last
          ? sentence("Unclosed {0} from line {1}", `<${last.name}>`, lineAt(text, last.at))
          : sentence("No opening tag for {0}", name),
        from,
        from + whole.length,
      );
  } else if (!isEmpty) open.push({ name, at: from });
  return from + whole.length;
}

/** Throws `Unreadable` for the first mistake. */
export function checkTags(text: string): void {
  const open: Open[] = [];
  for (let at = 0; at < text.length;) {
    const next = text.indexOf("<", at);
    const between = text.slice(at, next < 0 ? text.length : next);
    const wrong = between.search(reference);
    if (wrong >= 0) throw new Unreadable(t("Use &amp; instead of &"), at + wrong, at + wrong + 1);
    if (next < 0) break;
    at = endOf(text, next, open);
  }
  const last = open.pop();
  if (last)
    throw new Unreadable(
      sentence("Unclosed {0} from line {1}", `<${last.name}>`, lineAt(text, last.at)),
      last.at,
      last.at + last.name.length + 1,
    );
}
