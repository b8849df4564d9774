/** Reads YAML and JSON as nested keys. */
import { isAlias, isCollection, isMap, isScalar, parseAllDocuments, parseDocument } from "yaml";
import type { Document, Scalar } from "yaml";
import { readJson, type JsonNode } from "../formats/json";
import { Unreadable } from "../formats/unreadable";
import type { Node } from "./node";

function fromJson(text: string, x: JsonNode): Node {
  return {
    ...x,
    isFlow: true,
    text: text.slice(x.from, x.to),
    items: x.items.map((item, i) => ({
      name: x.kind === "map" ? item.key : String(i),
      from: item.from,
      node: fromJson(text, item.node),
    })),
  };
}

/** Whether a text stays the same without quotes. Many applications read YAML 1.1. */
const isPlain = (value: string): boolean =>
  (["1.1", "1.2"] as const).every(version => {
    const { contents, errors } = parseDocument(value, { version, prettyErrors: false });
    return errors.length === 0 && isScalar(contents) && contents.value === value;
  });

function shown({ value, type, tag }: Scalar, source: string): string {
  if (typeof value !== "string") return source || "null";
  return (type === "PLAIN" && !tag) || isPlain(value) ? value : JSON.stringify(value);
}

const depthMax = 100;

function fromYaml(text: string, document: Document, x: unknown, depth = 0): Node {
  const [from, end] = (x as { range?: [number, number] } | null)?.range ?? [0, 0];
  const to = from + text.slice(from, end).trimEnd().length;
  const value: Node = { kind: "value", from, to, items: [], text: "null", isFlow: false };
  if (depth > depthMax) return value;
  if (isAlias(x)) {
    const anchored = fromYaml(text, document, x.resolve(document), depth + 1);
    return { ...anchored, from, to, isAlias: true };
  }
  if (isScalar(x)) return { ...value, text: shown(x, text.slice(from, to)) };
  if (!isCollection(x)) return value;
  const isFlow = x.flow === true;
  const items = isMap(x)
    ? x.items.map(({ key, value }) => ({
        name: String(isScalar(key) ? key.value : key),
        from: (key as { range?: [number] | null }).range?.[0] ?? from,
        node: fromYaml(text, document, value, depth + 1),
      }))
    : x.items.map((item, i) => {
        const node = fromYaml(text, document, item, depth + 1);
        return {
          name: String(i),
          from: isFlow ? node.from : text.lastIndexOf("-", node.from - 1),
          node,
        };
      });
  return { ...value, kind: isMap(x) ? "map" : "list", isFlow, items };
}

/** Nothing if the text has mistakes, several documents or no keys. */
export function readKeys(text: string, type: string): Node | undefined {
  let root: Node;
  if (type === "json")
    try {
      root = fromJson(text, readJson(text));
    } catch (found) {
      if (found instanceof Unreadable) return undefined;
      throw found;
    }
  else {
    const [document, ...more] = parseAllDocuments(text, { prettyErrors: false });
    if (!document || !("contents" in document) || more.length > 0 || document.errors.length > 0)
      return undefined;
    root = fromYaml(text, document, document.contents);
  }
  return root.kind === "value" ? undefined : root;
}
