/** Combines two edits of one text, line by line. */
import { diff } from "@codemirror/merge";

/** Lines on which both agree, or the two versions of a conflict. */
export type Hunk = { lines: string[] } | { mine: string[]; theirs: string[] };

/** Lines `from` to `to` of the base are replaced. */
interface Edit {
  from: number;
  to: number;
  lines: string[];
  isMine: boolean;
}

/** The characters below the surrogates, which the library would not separate. */
const symbolsMax = 0xd800;

/** The library compares characters, so each distinct line becomes one. */
function editsOf(base: string[], next: string[], isMine: boolean): Edit[] {
  const symbols = new Map(
    [...new Set([...base, ...next])].map((x, i) => [x, String.fromCharCode(i)]),
  );
  if (symbols.size > symbolsMax) return [{ from: 0, to: base.length, lines: next, isMine }];
  const encode = (lines: string[]) => lines.map(x => symbols.get(x)).join("");
  return diff(encode(base), encode(next), { timeout: 2_000 }).map(x => ({
    from: x.fromA,
    to: x.toA,
    lines: next.slice(x.fromB, x.toB),
    isMine,
  }));
}

/** Edits that touch the same lines, or insert at the same place. */
function overlapping(edits: Edit[]): Edit[][] {
  const groups: Edit[][] = [];
  let end = 0;
  for (const x of edits.sort((a, b) => a.from - b.from || a.to - b.to)) {
    const last = groups.at(-1);
    if (last && (x.from < end || x.from === last[0]!.from)) last.push(x);
    else groups.push([x]);
    end = Math.max(end, x.to);
  }
  return groups;
}

function applied(base: string[], from: number, to: number, edits: Edit[]): string[] {
  const parts = edits.flatMap((x, i) => [base.slice(edits[i - 1]?.to ?? from, x.from), x.lines]);
  return [...parts, base.slice(edits.at(-1)?.to ?? from, to)].flat();
}

/** @param base what both have started from. Without it, each difference is a conflict */
export function mergeTexts(base: string | undefined, mine: string, theirs: string): Hunk[] {
  const lines = (base ?? theirs).split("\n");
  const edits = [
    ...editsOf(lines, mine.split("\n"), true),
    ...editsOf(lines, theirs.split("\n"), false),
  ];
  const hunks: Hunk[] = [];
  let at = 0;
  for (const group of overlapping(edits)) {
    const [from, to] = [group[0]!.from, Math.max(...group.map(x => x.to))];
    const side = (isMine: boolean) =>
      applied(
        lines,
        from,
        to,
        group.filter(x => x.isMine === isMine),
      );
    const [a, b] = [side(true), side(false)];
    const isAlone = base !== undefined && group.length === 1;
    hunks.push({ lines: lines.slice(at, from) });
    if (isAlone) hunks.push({ lines: group[0]!.lines });
    else
      hunks.push(
        a.join("\n") === b.join("\n") && a.length === b.length
          ? { lines: a }
          : { mine: a, theirs: b },
      );
    at = to;
  }
  return [...hunks, { lines: lines.slice(at) }];
}
