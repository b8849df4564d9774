/** Reads the keys of TOML. It accepts some values that TOML doesn't, but no open quotes. */
import { sentence, t } from "../../words/language";
import { lineAt } from "../mistakes/mistake";
import type { Entry } from "./flat";
import { Unreadable } from "./unreadable";

const blank = /(?:\s+|#[^\n]*)*/y;
const keyPart = /[ \t]*(?:([\w-]+)|"((?:[^"\\\n]|\\.)*)"|'([^'\n]*)')[ \t]*/y;
const text =
  /"""[^\\]*?(?:\\[^][^\\]*?)*"""+|'''[^]*?'''+|"(?!"")[^"\\\n]*(?:\\.[^"\\\n]*)*"|'(?!'')[^'\n]*'/y;
const plain = /[^\s,#[\]{}"'=]+(?: \d[^\s,#[\]{}"'=]*)?/y; // a time may follow a date

class Reader {
  private at = 0;
  private readonly found: Entry[] = [];
  /** Where each key and table was first. */
  private readonly seen = new Map<string, number>();
  private readonly elements = new Map<string, number>();
  constructor(private readonly text: string) {}

  whole(): Entry[] {
    let section = "";
    let prefix = "";
    for (this.take(blank); this.at < this.text.length; this.take(blank)) {
      const from = this.text.lastIndexOf("\n", this.at - 1) + 1;
      if (this.text[this.at] === "[") {
        prefix = this.header();
        section = this.text.slice(from, this.at).trim();
      } else {
        const start = this.at;
        const key = prefix + this.key();
        this.expect("=", t("Expected = after the key"));
        this.take(/[ \t]*/y);
        const valueFrom = this.at;
        this.value();
        const value = this.text.slice(valueFrom, this.at);
        this.once(key, start);
        this.found.push({ key, section, from, to: this.at, valueFrom, value });
      }
      this.endOfLine();
    }
    return this.found;
  }

  private take(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text);
    if (found) this.at += found[0].length;
    return found ?? undefined;
  }

  private refuse(why: string, from = this.at): never {
    const end = this.text.indexOf("\n", from);
    throw new Unreadable(why, from, Math.max(from + 1, end < 0 ? this.text.length : end));
  }

  private expect(sign: string, why: string): void {
    if (!this.text.startsWith(sign, this.at)) this.refuse(why);
    this.at += sign.length;
  }

  private endOfLine(): void {
    this.take(/[ \t]*(?:#[^\n]*)?/y);
    if (this.at < this.text.length && !/[\r\n]/.test(this.text[this.at]!))
      this.refuse(t("Expected one value per line; strings need quotes"));
  }

  private once(key: string, from: number): void {
    const first = this.seen.get(key);
    if (first !== undefined)
      this.refuse(
        sentence("Duplicate key {0}, first defined on line {1}", key, lineAt(this.text, first)),
        from,
      );
    this.seen.set(key, from);
  }

  private key(): string {
    const names: string[] = [];
    do {
      const found = this.take(keyPart);
      if (!found) this.refuse(t("Expected a key; special characters need quotes"));
      names.push(found[1] ?? found[2] ?? found[3]!);
    } while (this.text[this.at] === "." && ++this.at);
    return names.join(".");
  }

  /** `[table]` or `[[element of a list]]`. Returns what its keys start with. */
  private header(): string {
    const from = this.at;
    const isElement = this.text.startsWith("[[", from);
    this.at += isElement ? 2 : 1;
    const name = this.key();
    this.expect(isElement ? "]]" : "]", t("Expected a closing bracket"));
    // `[a.b]` after `[[a]]` belongs to the last element of this list.
    const place = name
      .split(".")
      .reduce((all, part) => (all ? `${this.inLastElement(all)}.${part}` : part), "");
    if (isElement) this.elements.set(place, (this.elements.get(place) ?? -1) + 1);
    else this.once(`[${place}]`, from);
    return `${this.inLastElement(place)}.`;
  }

  private inLastElement(place: string): string {
    const last = this.elements.get(place);
    return last === undefined ? place : `${place}[${last}]`;
  }

  private value(): void {
    const from = this.at;
    const first = this.text[from];
    if (first === "[" || first === "{") {
      ++this.at;
      const end = first === "[" ? "]" : "}";
      for (this.take(blank); this.text[this.at] !== end; this.take(blank)) {
        if (this.at >= this.text.length) this.refuse(t("Unclosed bracket"), from);
        if (this.text[this.at] === ",") ++this.at;
        else if (first === "{" && /[\w"'-]/.test(this.text[this.at]!)) {
          this.key();
          this.expect("=", t("Expected = after the key"));
          this.take(blank);
          this.value();
        } else this.value();
      }
      ++this.at;
    } else if (first === '"' || first === "'") {
      if (!this.take(text)) this.refuse(t("Unterminated string"), from);
    } else if (!this.take(plain)) this.refuse(t("Expected a value"));
  }
}

/** Throws `Unreadable` for the first mistake. */
export const readToml = (text: string): Entry[] => new Reader(text).whole();
