/** Texts that the user has not published yet. They survive a reload, but not the tab or the user. */
import { draftOwner, drafts } from "./settings";

/** The browser may refuse to store a long text, or all of them. */
const kept = new Map<string, unknown>(
  drafts.names().map(x => [x, JSON.parse(drafts.read(x) ?? "null")]),
);

/** Storing a long text takes too long for each key that is pressed. */
const unstored = new Set<string>();
const storeAfterMs = 1_000;
let timer = 0;

function store(): void {
  for (const name of unstored) {
    drafts.write(name, undefined); // an old text must not stay if the new one is too long
    if (kept.has(name)) drafts.write(name, JSON.stringify(kept.get(name)));
  }
  unstored.clear();
}

export const readUnsaved = (name: string): unknown => kept.get(name);

export function writeUnsaved(name: string, value: unknown): void {
  if (value === undefined) kept.delete(name);
  else kept.set(name, value);
  unstored.add(name);
  clearTimeout(timer);
  timer = setTimeout(store, storeAfterMs);
}

export const hasUnsaved = (): boolean => kept.size > 0;

export function discardUnsaved(): void {
  for (const name of [...kept.keys()]) writeUnsaved(name, undefined);
  store();
}

/** A user whose login has expired gets the texts back, but nobody else does. */
export function claimUnsaved(user: string): void {
  if (draftOwner.read() !== user) discardUnsaved();
  draftOwner.write(user);
}

let isReturning = false;

/** Leaves the page without a question, if it comes back in this tab with all texts. */
export function leaveBriefly(leave = () => location.reload()): void {
  store();
  isReturning = [...kept.keys()].every(x => drafts.read(x));
  leave();
}

/** Makes the browser ask before it closes a tab with unsaved texts. */
export function guardUnsaved(): void {
  addEventListener("beforeunload", e => {
    store();
    if (hasUnsaved() && !isReturning) e.preventDefault();
  });
}
