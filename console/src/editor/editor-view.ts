/** The editor for one text. */
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { bracketMatching, foldGutter, foldKeymap, indentUnit } from "@codemirror/language";
import { linter, lintGutter, lintKeymap } from "@codemirror/lint";
import { highlightSelectionMatches, search, searchKeymap } from "@codemirror/search";
import { Compartment, EditorState, type Extension } from "@codemirror/state";
import {
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from "@codemirror/view";
import { t } from "../words/language";
import { languageOf } from "./languages";
import { checkedMax } from "./load";
import type { Mistake } from "./mistakes/mistake";
import { findMistakes } from "./mistakes/mistakes";
import { phrases } from "./phrases";
import { theme } from "./theme";

export interface EditorOptions {
  root: ShadowRoot;
  text: string;
  type: string;
  label: string;
  isReadOnly: boolean;
  onChange: (text: string) => void;
  onMistakes: (found: Mistake[]) => void;
}

export interface Editor {
  /** Shows another text, unless it is there already. */
  show: (text: string, type: string, isReadOnly: boolean) => void;
  goTo: (position: number) => void;
  destroy: () => void;
}

/** Line ends stay as they are. If they are mixed, those of Windows are shown as characters. */
export const lineEndOf = (text: string): string =>
  /\r\n/.test(text) && !/(?:^|[^\r])\n/.test(text) ? "\r\n" : "\n";

/** Shows mistakes in a pause. A long text needs a longer one, because checking it takes a moment. */
const lintOf = (type: string, length: number, onMistakes: (found: Mistake[]) => void): Extension =>
  linter(
    ({ state: { doc } }) => {
      const found = doc.length > checkedMax ? [] : findMistakes(doc.toString(), type);
      onMistakes(found);
      return found.map(({ from, to, text, isWarning }) => ({
        from: Math.min(from, doc.length),
        to: Math.min(to, doc.length),
        message: text,
        severity: isWarning ? "warning" : "error",
      }));
    },
    { delay: Math.min(1_500, 250 + length / 200) },
  );

/** Browsers would keep the style of the replaced text in an attribute, which the page may not have. */
const typeOverSelection = EditorView.domEventHandlers({
  beforeinput: (event, view) => {
    const { state } = view;
    const isTyped = event.inputType === "insertText" && event.data !== null;
    if (!isTyped || state.readOnly || state.selection.main.empty) return false;
    view.dispatch(state.replaceSelection(event.data), {
      userEvent: "input.type",
      scrollIntoView: true,
    });
    return true;
  },
});

/** With mixed line ends, a CR is the last character of its line. Text belongs in front of it. */
const cursorBeforeCr = EditorState.transactionFilter.of(change => {
  const { head, empty } = change.newSelection.main;
  if (change.docChanged || !empty || !change.isUserEvent("select")) return change;
  const line = change.newDoc.lineAt(head);
  if (head < line.to || !line.text.endsWith("\r")) return change;
  const isStepRight =
    change.startState.selection.main.head === head - 1 && line.number < change.newDoc.lines;
  return [change, { selection: { anchor: isStepRight ? head + 1 : head - 1 } }];
});

export function createEditor(options: EditorOptions): Editor {
  const format = new Compartment();
  const lock = new Compartment();
  let { type, text: shown } = options;

  const formatOf = (text: string): Extension => [
    languageOf(type),
    lintOf(type, text.length, options.onMistakes),
  ];
  // Tab only indents where something can be written. Escape, then Tab leaves the editor.
  const lockOf = (isReadOnly: boolean): Extension => [
    EditorState.readOnly.of(isReadOnly),
    isReadOnly ? [] : keymap.of([indentWithTab]),
    EditorView.contentAttributes.of({
      "aria-label": options.label,
      "aria-readonly": String(isReadOnly),
      tabindex: "0",
      ...(!isReadOnly && { "aria-description": t("Press Escape, then Tab to leave the editor.") }),
    }),
  ];
  const stateOf = (text: string, isReadOnly: boolean): EditorState => {
    const lineEnd = lineEndOf(text);
    return EditorState.create({
      doc: text,
      extensions: [
        EditorState.lineSeparator.of(lineEnd),
        EditorView.clipboardInputFilter.of(x => x.replace(/\r\n?|\n/g, lineEnd)),
        EditorState.phrases.of(phrases()),
        indentUnit.of(type === "yaml" || type === "json" ? "  " : "    "),
        lineNumbers(),
        lintGutter(),
        foldGutter(),
        history(),
        highlightSpecialChars(),
        highlightActiveLine(),
        highlightActiveLineGutter(),
        highlightSelectionMatches(),
        bracketMatching(),
        search({ top: true }),
        keymap.of([
          ...defaultKeymap,
          ...historyKeymap,
          ...foldKeymap,
          ...searchKeymap,
          ...lintKeymap,
        ]),
        typeOverSelection,
        cursorBeforeCr,
        theme,
        format.of(formatOf(text)),
        lock.of(lockOf(isReadOnly)),
        EditorView.updateListener.of(x => {
          if (x.docChanged) options.onChange((shown = x.state.sliceDoc()));
        }),
      ],
    });
  };

  const view = new EditorView({
    root: options.root,
    parent: options.root,
    state: stateOf(options.text, options.isReadOnly),
  });
  return {
    show(text, nextType, isReadOnly) {
      const isOther = shown !== text;
      shown = text;
      const isOtherType = nextType !== type;
      type = nextType;
      if (isOther) view.setState(stateOf(text, isReadOnly));
      else if (isOtherType) view.dispatch({ effects: format.reconfigure(formatOf(text)) });
      if (!isOther && view.state.readOnly !== isReadOnly)
        view.dispatch({ effects: lock.reconfigure(lockOf(isReadOnly)) });
    },
    goTo(position) {
      const anchor = Math.min(position, view.state.doc.length);
      view.dispatch({
        selection: { anchor },
        effects: EditorView.scrollIntoView(anchor, { y: "center" }),
      });
      view.focus();
    },
    destroy: () => view.destroy(),
  };
}
