import { sentence } from "../../words/language";

/** Something wrong in a text. */
export interface Mistake {
  from: number;
  to: number;
  text: string;
  /** Applications accept it, so publishing needs no confirmation. */
  isWarning?: boolean;
}

/** The number of the line, starting with 1. */
export function lineAt(text: string, position: number): number {
  let line = 1;
  for (let i = text.indexOf("\n"); i >= 0 && i < position; i = text.indexOf("\n", i + 1)) ++line;
  return line;
}

export const duplicate = (text: string, key: string, first: number): string =>
  sentence("Duplicate key {0}, first defined on line {1}", key, lineAt(text, first));
