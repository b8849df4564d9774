/** Dialogs that show the effect of an action first, and messages with the node's answer. */
import { Fragment, type ComponentChildren, type VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { refresh } from "../api/live";
import { Conflict } from "../api/unchanged";
import { t } from "../words/language";
import { Button, classes, LinkButton, State } from "./basics";
import { Differences, type Facts, type Rebase } from "./rebase";

let showDialog: (x: VNode | undefined) => void = () => undefined;

/** A dialog must not inherit the state of the one that it replaces. */
let opened = 0;

/** Opens a dialog, which is usually an `Ask`. */
export const openDialog = (x: VNode): void => showDialog(<Fragment key={++opened}>{x}</Fragment>);
export const closeDialog = (): void => showDialog(undefined);

const focusPage = () =>
  document.querySelector<HTMLElement>("main h1")?.focus({ preventScroll: true });

const fields = "[data-first], .field, input:not([type=radio])";

export function DialogHost() {
  const [dialog, set] = useState<VNode>();
  useEffect(() => {
    showDialog = set;
    addEventListener("hashchange", closeDialog);
    return () => removeEventListener("hashchange", closeDialog);
  }, []);
  return dialog ?? null;
}

/**
 * Asks before an action. The children show its effect and the fields to fill in. `act` sends it,
 * and its error is shown in the dialog. It may open another dialog.
 */
export function Ask({
  title,
  confirm,
  kind = "main",
  isWide,
  isReady = true,
  act,
  rebase,
  taken,
  children,
}: {
  title: string;
  confirm: string;
  kind?: "main" | "harm";
  isWide?: boolean;
  /** False while something is missing. */
  isReady?: boolean;
  act: () => Promise<unknown>;
  /** From `useBase`. Without it, a conflict is final. */
  rebase?: Rebase | undefined;
  /** The text for a conflict if the dialog creates something. */
  taken?: string | undefined;
  children: ComponentChildren;
}) {
  const box = useRef<HTMLDialogElement>(null);
  const [isSent, setSent] = useState(false);
  const [complaint, complain] = useState("");
  /** The dialog shows an old version, so another try would fail too. */
  const [isOutdated, setOutdated] = useState(false);
  const [changed, setChanged] = useState<[Facts, Facts]>();
  const canSend = isReady && !isSent && !isOutdated;
  const isDone = useRef(false);
  useEffect(() => {
    const element = box.current!;
    const before = document.activeElement;
    element.showModal();
    // The first field, so that typing can start. `autofocus` only works while a page loads.
    element.querySelector<HTMLElement>(fields)?.focus();
    return () => {
      if (element.open) element.close();
      // After a change, one more key must not press the same button, or its successor.
      const canReturn = !isDone.current && before instanceof HTMLElement && before.isConnected;
      if (canReturn) before.focus();
      else if (!document.querySelector("dialog[open]")) focusPage();
    };
  }, []);
  useEffect(() => {
    // The button can't take the focus until it is enabled.
    if (isReady && !box.current!.querySelector(fields))
      box.current!.querySelector<HTMLElement>("footer .main")?.focus();
  }, [isReady]);
  useEffect(() => {
    if (changed) box.current!.scrollTop = box.current!.scrollHeight;
  }, [changed]);
  const send = async () => {
    setSent(true);
    complain("");
    setChanged(undefined);
    const own = opened;
    try {
      await act();
      isDone.current = true;
      if (own === opened) closeDialog();
    } catch (failed) {
      const text = failed instanceof Error ? failed.message : String(failed);
      const isConflict = failed instanceof Conflict;
      const facts = isConflict && !taken ? await rebase?.().catch(() => undefined) : undefined;
      complain((isConflict && taken) || text);
      setChanged(facts);
      setOutdated(isConflict && !taken && !facts);
      setSent(false);
    }
    refresh();
  };
  return (
    <dialog
      ref={box}
      class={isWide ? "wide" : undefined}
      aria-label={title}
      onCancel={e => {
        e.preventDefault();
        if (!isSent) closeDialog();
      }}
    >
      <form
        onSubmit={e => {
          e.preventDefault();
          if (canSend) void send();
        }}
      >
        <h2>{title}</h2>
        {children}
        <p role="alert" hidden={!complaint}>
          <State kind="fails">
            {complaint} {isOutdated && t("Close this dialog to see the new version.")}
            {changed && t("Check what has changed before you confirm again.")}
          </State>
        </p>
        {changed && <Differences of={changed} />}
        <footer>
          <Button onClick={closeDialog} disabled={isSent}>
            {t("Cancel")}
          </Button>
          <button type="submit" class={classes("button", kind)} disabled={!canSend}>
            {isSent ? t("Saving…") : confirm}
          </button>
        </footer>
      </form>
    </dialog>
  );
}

// --- messages ---

interface Message {
  text: ComponentChildren;
  undo: (() => Promise<unknown>) | undefined;
}

let showMessage: (x: Message | undefined) => void = () => undefined;

/** Shows what the node answered, and offers the way back. */
export const say = (text: ComponentChildren, undo?: () => Promise<unknown>): void =>
  showMessage({ text, undo });

const shownMs = 12_000;

export function MessageHost() {
  const [message, set] = useState<Message>();
  const line = useRef<HTMLDivElement>(null);
  useEffect(() => {
    showMessage = set;
  }, []);
  useEffect(() => {
    if (!message) return;
    let timer = 0;
    const leave = () => {
      // Somebody reads it, or is about to press its button.
      if (line.current?.matches(":hover, :focus-within")) timer = setTimeout(leave, 4_000);
      else set(undefined);
    };
    timer = setTimeout(leave, shownMs);
    return () => clearTimeout(timer);
  }, [message]);
  const close = () => {
    set(undefined);
    focusPage();
  };
  const undo = async () => {
    const { undo } = message!;
    close();
    try {
      await undo?.();
    } catch (failed) {
      set({ text: failed instanceof Error ? failed.message : String(failed), undo: undefined });
    }
    refresh();
  };
  return (
    <div class="said" role="status" aria-live="polite">
      {message && (
        <div ref={line}>
          <span>{message.text}</span>
          <span class="row">
            {message.undo && <LinkButton onClick={() => void undo()}>{t("Undo")}</LinkButton>}
            <LinkButton onClick={close}>{t("Close")}</LinkButton>
          </span>
        </div>
      )}
    </div>
  );
}
