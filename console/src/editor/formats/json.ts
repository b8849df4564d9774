/** Reads JSON with the places of all values. `JSON.parse` only knows the place of some mistakes. */
import { t } from "../../words/language";
import { Unreadable } from "./unreadable";

export interface JsonNode {
  kind: "map" | "list" | "value";
  from: number;
  to: number;
  items: JsonItem[];
}

export interface JsonItem {
  /** Empty in lists. */
  key: string;
  /** The start of the key, or of the value in lists. */
  from: number;
  node: JsonNode;
}

const blank = /[ \t\r\n]*/y;
/** All characters except for quotes, backslashes and control characters. */
const string = /"[ !#-[\]-\uffff]*(?:\\(?:["\\/bfnrt]|u[\dA-Fa-f]{4})[ !#-[\]-\uffff]*)*"/y;
const scalar = /(?:true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?)(?![\w.])/y;
const depthMax = 500;

class Reader {
  private at = 0;
  constructor(private readonly text: string) {}

  whole(): JsonNode {
    if (this.text.startsWith("\uFEFF")) ++this.at; // editors on Windows write it
    const node = this.value(0);
    this.skip();
    if (this.at < this.text.length) this.refuse(t("Unexpected text after the end of the document"));
    return node;
  }

  private skip(): void {
    this.take(blank);
    if (/^\/[/*]/.test(this.text.slice(this.at, this.at + 2)))
      this.refuse(t("Comments are not allowed in JSON"));
  }

  private take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    if (found !== undefined) this.at += found.length;
    return found;
  }

  private refuse(why: string): never {
    const end = this.text.slice(this.at).search(/[\s,\]}]|$/);
    throw new Unreadable(why, this.at, this.at + Math.max(1, end));
  }

  private value(depth: number): JsonNode {
    this.skip();
    if (depth > depthMax) this.refuse(t("Nesting is too deep"));
    const from = this.at;
    const first = this.text[from];
    if (first === "{" || first === "[") return this.items(first === "{", depth);
    if (this.take(string) === undefined && this.take(scalar) === undefined)
      this.refuse(
        first === '"'
          ? t("Unterminated string or invalid character")
          : t("Expected a value; strings need double quotes"),
      );
    return { kind: "value", from, to: this.at, items: [] };
  }

  private items(isMap: boolean, depth: number): JsonNode {
    const from = this.at++;
    const end = isMap ? "}" : "]";
    const items: JsonItem[] = [];
    this.skip();
    if (this.text[this.at] !== end)
      do {
        this.skip();
        if (this.text[this.at] === end) this.refuse(t("Trailing comma"));
        const start = this.at;
        const key = isMap ? this.key() : "";
        items.push({ key, from: start, node: this.value(depth + 1) });
        this.skip();
      } while (this.text[this.at] === "," && ++this.at);
    if (this.text[this.at] !== end) this.refuse(t("Expected a comma or a closing bracket"));
    return { kind: isMap ? "map" : "list", from, to: ++this.at, items };
  }

  private key(): string {
    const text = this.take(string);
    if (text === undefined) this.refuse(t("Expected a key in double quotes"));
    this.skip();
    if (this.text[this.at] !== ":") this.refuse(t("Expected a colon"));
    ++this.at;
    return JSON.parse(text) as string;
  }
}

/** Throws `Unreadable` for the first mistake. */
export const readJson = (text: string): JsonNode => new Reader(text).whole();
