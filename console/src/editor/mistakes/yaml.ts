import { isScalar, parseAllDocuments, visit, type Document, type YAMLError } from "yaml";
import { t } from "../../words/language";
import { duplicate, type Mistake } from "./mistake";

/** The library's own texts are made for developers. */
function textOf(code: YAMLError["code"]): string {
  switch (code) {
    case "TAB_AS_INDENT":
      return t("Tabs are not allowed for indentation");
    case "BAD_INDENT":
      return t("Inconsistent indentation");
    case "MISSING_CHAR":
      return t("Missing quote, comma or bracket");
    case "BLOCK_AS_IMPLICIT_KEY":
      return t("Expected one key per line; quote values that contain a colon");
    case "MULTILINE_IMPLICIT_KEY":
      return t("Expected a colon after the key");
    case "BAD_SCALAR_START":
      return t("Values that start with this character need quotes");
    case "BAD_DQ_ESCAPE":
      return t("Invalid escape sequence; use single quotes for backslashes");
    case "BAD_ALIAS":
      return t("Undefined anchor");
    default:
      return t("Invalid YAML");
  }
}

/** Keys that are twice in the same map. The library only reports where the second one is. */
function duplicates(text: string, document: Document): Mistake[] {
  const found: Mistake[] = [];
  visit(document, {
    Map(_, map) {
      const seen = new Map<unknown, number>();
      for (const { key } of map.items) {
        if (!isScalar(key) || !key.range || key.value === "<<") continue;
        const [from, to] = key.range;
        const first = seen.get(key.value);
        if (first === undefined) seen.set(key.value, from);
        else found.push({ from, to, text: duplicate(text, String(key.value), first) });
      }
    },
  });
  return found;
}

/** Aliases without an anchor, which the library only notices when it converts the document. */
function badAliases(document: Document): Mistake[] {
  const found: Mistake[] = [];
  visit(document, {
    Alias(_, alias) {
      if (alias.range && !alias.resolve(document))
        found.push({ from: alias.range[0], to: alias.range[1], text: textOf("BAD_ALIAS") });
    },
  });
  return found;
}

/** For a key that is indented too far, the library reports the value or comment before it. */
function placeOf(text: string, { code, pos: [from, to] }: YAMLError) {
  if (code !== "BLOCK_AS_IMPLICIT_KEY" && code !== "BAD_INDENT") return { from, to };
  const before = code === "BAD_INDENT" ? /^(?:\s|#.*)*/ : /^(?!\s*- )(?:(?!:\s).)*\n(?:\s|#.*)*/;
  const skipped = before.exec(text.slice(from))?.[0].length ?? 0;
  return { from: from + skipped, to: Math.max(to, from + skipped + 1) };
}

export function mistakesInYaml(text: string): Mistake[] {
  const all = parseAllDocuments(text, { prettyErrors: false, uniqueKeys: false });
  return [...all].flatMap(document => {
    // One wrong character can cause many errors after it.
    const [first] = document.errors;
    if (first) return [{ ...placeOf(text, first), text: textOf(first.code) }];
    return [...duplicates(text, document), ...badAliases(document)];
  });
}
