/** Two texts side by side, or in one column on phones. */
import { Chunk, MergeView, unifiedMergeView } from "@codemirror/merge";
import { EditorState, Text, type Extension } from "@codemirror/state";
import { EditorView, highlightSpecialChars, lineNumbers } from "@codemirror/view";
import { t } from "../words/language";
import { lineEndOf } from "./editor-view";
import { languageOf } from "./languages";
import { phrases } from "./phrases";
import { theme } from "./theme";

export { mergeTexts } from "./merge";

export interface ComparisonOptions {
  root: ShadowRoot;
  old: string;
  new: string;
  type: string;
  isNarrow: boolean;
  /** Hides long parts that are equal. */
  isFolded: boolean;
}

const diffConfig = { scanLimit: 1000, timeout: 300 };

/** People can't see these characters, but a language model reads them. Emoji need the exception. */
const invisible = /(?!\ufe0f)\p{Default_Ignorable_Code_Point}/u;

const linesOf = (text: string): Text => Text.of(text.split("\n"));

/** The number of lines that were added, removed or replaced. */
export function countChangedLines(old: string, next: string): number {
  const [a, b] = [linesOf(old), linesOf(next)];
  const count = (text: Text, from: number, end: number, to: number) =>
    from === to ? 0 : text.lineAt(end).number - text.lineAt(from).number + 1;
  return Chunk.build(a, b, diffConfig).reduce(
    (sum, x) => sum + Math.max(count(a, x.fromA, x.endA, x.toA), count(b, x.fromB, x.endB, x.toB)),
    0,
  );
}

const old = "var(--fails-soft)";
const added = "var(--works-soft)";

/** A sign for each side, because a colour alone is not enough. */
const look = EditorView.theme({
  "&.cm-merge-a .cm-changedLine, .cm-deletedChunk": { backgroundColor: old },
  "&.cm-merge-b .cm-changedLine, .cm-changedLine, .cm-inlineChangedLine": {
    backgroundColor: added,
  },
  "&.cm-merge-a .cm-changedText, & .cm-deletedChunk .cm-deletedText": {
    background: "none",
    boxShadow: "inset 0 -2px var(--fails)",
  },
  "&.cm-merge-b .cm-changedText, & .cm-changedText": {
    background: "none",
    boxShadow: "inset 0 -2px var(--works)",
  },
  ".cm-changeGutter": { width: "1.25em", padding: "0", textAlign: "center" },
  "& .cm-changeGutter .cm-gutterElement": { background: "none" },
  "&.cm-merge-a .cm-changedLineGutter:before, .cm-deletedLineGutter:before": {
    content: '"−"',
    color: "var(--fails)",
  },
  "&.cm-merge-b .cm-changedLineGutter:before": { content: '"+"', color: "var(--works)" },
  ".cm-collapsedLines": {
    color: "var(--ink-soft)",
    background: "var(--sunken)",
    font: "var(--size-small) var(--text)",
    padding: "var(--s1) var(--s3)",
  },
  ".cm-collapsedLines:before": { content: '"⋯" / ""' },
  ".cm-collapsedLines:after": { content: "none" },
  ".cm-deletedChunk": { padding: "0 var(--s3)" },
});

export function createComparison(options: ComparisonOptions): () => void {
  const { root, type, isNarrow } = options;
  // If only one text has the line ends of Windows, they are a difference.
  const ends = [lineEndOf(options.old), lineEndOf(options.new)];
  const lineEnd = ends[0] === ends[1] ? ends[0]! : "\n";
  const shared: Extension = [
    EditorState.lineSeparator.of(lineEnd),
    EditorState.phrases.of(phrases()),
    EditorView.editable.of(false),
    EditorView.lineWrapping,
    lineNumbers(),
    highlightSpecialChars({ addSpecialChars: invisible }),
    languageOf(type),
    theme,
    look,
  ];
  const named = (label: string): Extension =>
    EditorView.contentAttributes.of({ "aria-label": label, "aria-readonly": "true" });
  const more = {
    diffConfig,
    ...(options.isFolded && { collapseUnchanged: { margin: 2, minSize: 4 } }),
  };
  if (isNarrow) {
    const view = new EditorView({
      root,
      parent: root,
      doc: options.new,
      extensions: [
        shared,
        named(t("Both texts")),
        unifiedMergeView({ ...more, original: options.old, mergeControls: false }),
      ],
    });
    return () => view.destroy();
  }
  const view = new MergeView({
    ...more,
    root,
    parent: root,
    a: { doc: options.old, extensions: [shared, named(t("Old version"))] },
    b: { doc: options.new, extensions: [shared, named(t("New version"))] },
  });
  return () => view.destroy();
}
