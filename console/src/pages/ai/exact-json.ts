/** Edits JSON as text, because `JSON.parse` would round the long numbers in schemas. */
import { readJson, type JsonNode } from "../../editor/formats/json";
import { t } from "../../words/language";

/** The members of an object, each as JSON. */
export type Members = Record<string, string | undefined>;

function partsOf(json: string | undefined): [string, string][] {
  if (!json) return [];
  return readJson(json).items.map(x => [x.key, json.slice(x.node.from, x.node.to)]);
}

export const membersOf = (json: string | undefined): Members => Object.fromEntries(partsOf(json));

export const elementsOf = (json: string | undefined): string[] => partsOf(json).map(([, x]) => x);

/** Leaves out members that are undefined or null. */
export function objectOf(members: Members): string {
  const present = Object.entries(members).filter(([, x]) => x !== undefined && x !== "null");
  return `{${present.map(([key, x]) => `${JSON.stringify(key)}:${x!}`).join()}}`;
}

export function indented(json: string): string {
  const write = (node: JsonNode, indent: string): string => {
    if (node.items.length === 0) return json.slice(node.from, node.to);
    const [open, close] = node.kind === "map" ? "{}" : "[]";
    const lines = node.items.map(x => {
      const key = node.kind === "map" ? `${JSON.stringify(x.key)}: ` : "";
      return `${indent}  ${key}${write(x.node, `${indent}  `)}`;
    });
    return `${open!}\n${lines.join(",\n")}\n${indent}${close!}`;
  };
  return write(readJson(json), "");
}

/** Why a text is no JSON object, or an empty text. */
export function complaintAboutObject(json: string): string {
  try {
    return readJson(json).kind === "map" ? "" : t("Enter a JSON object.");
  } catch (failed) {
    return (failed as Error).message;
  }
}
