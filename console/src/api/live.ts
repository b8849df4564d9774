/**
 * Keeps the visible parts of the page up to date, with one request for all of them. The node holds
 * this request until something changes. Hidden and paused pages don't ask.
 */
import { useEffect, useReducer, useState } from "preact/hooks";
import { get, pathOf, Refusal, usualTimeoutMs, valueOf, type Fields } from "./node";

interface Part extends Known<unknown> {
  watchers: Set<() => void>;
}

interface LiveAnswer {
  revision: string;
  parts: { status?: number; answer?: unknown; unchanged?: boolean; error?: string }[];
}

const parts = new Map<string, Part>();
let running: AbortController | undefined;
let isHeld = false;
/** A paused page has to read everything once more. */
let wantsAll = false;
let refreshes = 0;

/** The node accepts no more in one request. */
const partsMax = 16;

/** The node asks Nacos for these. They must neither burden it nor delay the other parts. */
const isSlow = (path: string) => /^nacre\/admin\/bridges\/(verdict|clients)\b/.test(path);
const slowPauseSeconds = 5;

/** How long the next request waits after the last one failed. Doubles up to `retryMax`. */
const retryMin = 1;
const retryMax = 8;

/** The state of the connection to the node. */
export interface Connection {
  isLost: boolean;
  /** When the next attempt starts. */
  nextTry: number;
  paused: boolean;
}
let connection: Connection = { isLost: false, nextTry: 0, paused: false };
const connectionWatchers = new Set<() => void>();

function setConnection(x: Partial<Connection>): void {
  connection = { ...connection, ...x };
  for (const f of connectionWatchers) f();
}

let answeredAt = Date.now();

/** When the data on the page was last known to be current, in ms since 1970. */
export const lastAnswerAt = (): number => answeredAt;

/** The node answers the first request for some parts immediately. */
const firstAnswerMs = 11_000;

/** Runs on while requests replace each other, so that browsing doesn't hide a frozen node. */
let silenceTimer = 0;

function expectAnswer(withinMs: number): void {
  silenceTimer ||= setTimeout(() => setConnection({ isLost: true }), withinMs);
}

function expectNothing(): void {
  clearTimeout(silenceTimer);
  silenceTimer = 0;
}

const wait = (seconds: number) => new Promise(resolve => setTimeout(resolve, seconds * 1000));

const read = <T>(path: string, stop?: AbortSignal): Promise<Known<T>> =>
  get(path, {}, stop).then(
    x => ({ answer: valueOf<T>(x) }),
    (x: unknown) => ({ refusal: x instanceof Refusal ? x : new Refusal(0, String(x)) }),
  );

/** A refusal removes the answer, which would look current. */
function show(part: Part, { answer, refusal }: Known<unknown>): void {
  Object.assign(part, { answer, refusal });
  for (const f of part.watchers) f();
}

function take(paths: string[], answer: LiveAnswer): void {
  answer.parts.forEach((x, i) => {
    const part = parts.get(paths[i]!);
    if (!part || x.unchanged) return;
    const status = x.status ?? 200;
    if (status < 400) show(part, { answer: valueOf(x.answer) });
    else show(part, { refusal: new Refusal(status, textOf(x.answer ?? x.error)) });
  });
}

function textOf(x: unknown): string {
  if (typeof x === "string") return x;
  const { error, message, data } = (x ?? {}) as Record<string, unknown>;
  return [data, message, error].find(y => typeof y === "string" && y) as string;
}

const isNewlyDenied = (paths: string[], answer: LiveAnswer): boolean =>
  answer.parts.some((x, i) => x.status === 403 && !parts.get(paths[i]!)?.refusal);

const denialWatchers = new Set<() => void>();

/** Calls `f` when the user may no longer read anything. Returns the end of this. */
export function onDenial(f: () => void): () => void {
  denialWatchers.add(f);
  return () => denialWatchers.delete(f);
}

/** While the page is paused, this ends after the first answer. */
async function follow(paths: string[], isAll: boolean, stop: AbortSignal): Promise<void> {
  const isOver = () => stop.aborted;
  let revision: string | undefined;
  let retry = retryMin;
  while (!isOver()) {
    try {
      expectAnswer(revision ? usualTimeoutMs : firstAnswerMs);
      const answer = await get<LiveAnswer>("nacre/admin/live", { part: paths, revision }, stop);
      if (isOver()) return;
      expectNothing();
      if (revision && isNewlyDenied(paths, answer)) {
        revision = undefined; // a new request shows whether the user has lost everything
        continue;
      }
      revision = answer.revision;
      retry = retryMin;
      if (isAll) [answeredAt, wantsAll] = [Date.now(), false];
      if (connection.isLost) setConnection({ isLost: false });
      take(paths, answer);
      if (connection.paused) return;
    } catch (failed) {
      if (isOver()) return;
      expectNothing();
      if (failed instanceof Refusal && failed.needsLogin) return;
      revision = undefined;
      const isDenied = failed instanceof Refusal && failed.lacksPermission;
      if (isDenied) for (const f of denialWatchers) f();
      else setConnection({ isLost: true, nextTry: Date.now() + retry * 1000 });
      await wait(retry);
      retry = Math.min(retryMax, retry * 2);
    }
  }
}

/** Follows a slow part. While the page is paused, only `refresh` reads it again. */
async function poll(path: string, part: Part): Promise<void> {
  for (let seen = -1; part.watchers.size > 0; await wait(slowPauseSeconds)) {
    if (document.hidden || isHeld || (connection.paused && seen === refreshes)) continue;
    seen = refreshes;
    show(part, await read(path));
  }
}

/** Waits until a read call has the wanted answer. A missing object may still appear. */
export async function awaitAnswer<T>(
  path: string,
  isWanted: (x: T) => boolean,
  stop: AbortSignal,
): Promise<T> {
  for (let revision: string | undefined; ;) {
    const answer: LiveAnswer = await get("nacre/admin/live", { part: [path], revision }, stop);
    revision = answer.revision;
    const { status = 200, unchanged, ...x } = answer.parts[0]!;
    if (unchanged || status === 404) continue;
    if (status >= 400) throw new Refusal(status, textOf(x.answer ?? x.error));
    const value = valueOf<T>(x.answer);
    if (isWanted(value)) return value;
  }
}

let planned = false;

/** Starts the request again, with the parts that are visible now. A paused page only reads new ones. */
function restart(): void {
  if (planned) return;
  planned = true;
  // Parts that appear or disappear together cause one request.
  queueMicrotask(() => {
    planned = false;
    running?.abort();
    running = undefined;
    const isWanted = (x: Part) =>
      !connection.paused || wantsAll || (x.answer === undefined && !x.refusal);
    const all = [...parts.keys()].filter(x => !isSlow(x));
    const paths = all.filter(x => isWanted(parts.get(x)!));
    if (paths.length === 0 || document.hidden || isHeld) return expectNothing();
    running = new AbortController();
    for (let i = 0; i < paths.length; i += partsMax)
      void follow(paths.slice(i, i + partsMax), paths.length === all.length, running.signal);
  });
}

/** Reads all visible parts again, also on a paused page. */
export function refresh(): void {
  wantsAll = true;
  ++refreshes;
  restart();
}

document.addEventListener("visibilitychange", restart);

export function setPaused(paused: boolean): void {
  if (paused && !connection.isLost) answeredAt = Date.now();
  wantsAll = false;
  setConnection({ paused });
  restart();
}

function watch(path: string, f: () => void): () => void {
  const part = parts.get(path) ?? { watchers: new Set() };
  part.watchers.add(f);
  if (!parts.has(path) && isSlow(path)) void poll(path, part);
  else if (!parts.has(path)) restart();
  parts.set(path, part);
  return () => {
    part.watchers.delete(f);
    if (part.watchers.size > 0) return;
    parts.delete(path);
    restart();
  };
}

/** Starts to read what the first page will need, while the console finds out who uses it. */
export function prefetch(paths: string[]): void {
  const ends = paths.map(x => watch(x, () => undefined));
  addEventListener("hashchange", () => ends.forEach(end => end()), { once: true });
}

/** Reads nothing during `steps`, because the node would refuse it. */
export async function holdWhile(steps: () => Promise<void>): Promise<void> {
  isHeld = true;
  refresh();
  try {
    await steps();
  } finally {
    isHeld = false;
    refresh();
  }
}

/** What a part of the page knows: the last answer, or why there is none. */
export interface Known<T> {
  answer?: T | undefined;
  refusal?: Refusal | undefined;
}

/** The newest answer of a read call, as long as the component is visible. */
export function useLive<T>(path: string | undefined, fields?: Fields): Known<T> {
  const key = path === undefined ? undefined : pathOf(path, fields);
  const [, redraw] = useReducer((x: number) => x + 1, 0);
  useEffect(() => {
    if (key === undefined) return;
    const end = watch(key, () => redraw(0));
    if (parts.get(key)!.answer !== undefined || parts.get(key)!.refusal) redraw(0);
    return end;
  }, [key]);
  const part = key === undefined ? undefined : parts.get(key);
  return { answer: part?.answer as T | undefined, refusal: part?.refusal };
}

export function useConnection(): Connection {
  const [state, set] = useState(connection);
  useEffect(() => {
    const f = () => set(connection);
    connectionWatchers.add(f);
    f();
    return () => void connectionWatchers.delete(f);
  }, []);
  return state;
}

/** Reads once, and again when `fields` change or `again` is called. The linter says who may. */
export function useRead<T>(path: string, fields?: Fields): Known<T> & { again: () => void } {
  const key = pathOf(path, fields);
  const [count, again] = useReducer((x: number) => x + 1, 0);
  const [last, set] = useState<{ key: string; known: Known<T> }>();
  useEffect(() => {
    const stop = new AbortController();
    void read<T>(key, stop.signal).then(known => stop.signal.aborted || set({ key, known }));
    return () => stop.abort();
  }, [key, count]);
  return { ...(last?.key === key && last.known), again: () => again(0) };
}
