/** Requests to the node that serves this page. */
import { t } from "../words/language";
import { keep, onSetting, setting } from "./settings";

/** All addresses are relative to the folder of the scripts, so they work behind any prefix. */
const base = new URL(".", import.meta.url);

export const urlOf = (path: string): URL => new URL(path, base);

export type Fields = Record<string, string | number | boolean | undefined | readonly string[]>;

/** Path and query of a call, as in `nacre/admin/why?service=shop`. Leaves out undefined fields. */
export function pathOf(path: string, fields: Fields = {}): string {
  const query = new URLSearchParams();
  for (const [key, value] of Object.entries(fields))
    for (const one of Array.isArray(value) ? (value as readonly string[]) : [value])
      if (one !== undefined) query.append(key, String(one));
  const text = query.toString();
  return text ? `${path}?${text}` : path;
}

const resourceConflict = 20005;

/** Words that identify a refusal. `tidy_test.cpp` compares them with the texts of the node. */
const phrases = {
  noLogin: /user not found/,
  noPermission: /authorization failed/,
  exists: /has existed/,
  otherOrigin: /^web pages from/,
  draft: /\bdraft\b/,
  forceHint: /force=true/,
};

/** The node refused a request, or could not be reached (`status` is 0 then). */
export class Refusal extends Error {
  constructor(
    readonly status: number,
    text: string,
    /** The code in an answer of Nacos' v3 API. */
    readonly code?: number,
  ) {
    super(text);
  }
  has(phrase: keyof typeof phrases): boolean {
    return phrases[phrase].test(this.message);
  }
  /** The request was based on a version that no longer exists. */
  get isConflict(): boolean {
    return this.code === resourceConflict && !this.has("exists");
  }
  get needsLogin(): boolean {
    // These reasons concern users who have logged in.
    const isKnown = this.has("noPermission") || this.has("draft") || this.has("otherOrigin");
    return (this.status === 401 || this.status === 403) && !isKnown;
  }
  get isWrongPassword(): boolean {
    return this.has("noLogin");
  }
  get lacksPermission(): boolean {
    return this.status === 403 && this.has("noPermission");
  }
}

/** Reads an error in any of the forms in which nacre's APIs and proxies report them. */
function refusalOf(body: string, status: number): Refusal {
  try {
    const x = JSON.parse(body) as Record<string, unknown>;
    const code = typeof x.code === "number" ? x.code : undefined;
    // In v3, `data` has the details, and `message` only the kind of the error.
    for (const text of [x.error === "Forbidden" ? undefined : x.error, x.data, x.message])
      if (typeof text === "string" && text)
        return new Refusal(status, text.replace(/^Code: \d+, Message: /, ""), code);
  } catch {
    // plain text, or the error page of a proxy
  }
  const text = /<title>([^<]*)/i.exec(body)?.[1] ?? body.trim().slice(0, 500);
  return new Refusal(status, text || `HTTP ${status}`);
}

// --- login ---

const loginPath = "v3/auth/user/login";

let token = setting("token");

export const hasToken = (): boolean => !!token;

/** A header instead of a cookie: pages of other origins can't make the browser send it. */
export function setToken(x: string): void {
  token = x;
  keep("token", x);
}

const listeners = new Set<() => void>();

/** Calls `f` when the node no longer accepts the login, or another tab changes it. Returns the end of this. */
export function onLoginChange(f: () => void): () => void {
  listeners.add(f);
  return () => listeners.delete(f);
}

export function followOtherTabs(): void {
  onSetting("token", () => {
    token = setting("token");
    for (const f of listeners) f();
  });
}

// --- requests ---

interface Content {
  /** A text is JSON. */
  body?: URLSearchParams | FormData | string;
  signal?: AbortSignal | undefined;
  timeoutMs?: number;
}

/** Longer than the node holds a request that waits for changes. */
export const usualTimeoutMs = 33_000;

/** For archives, which can be large. */
export const transferTimeoutMs = 300_000;

const isChange = (method: string, path: string) => method !== "GET" && !path.includes("/login");

const unconfirmedText = () =>
  t("The node is not responding. The change may still be applied: check before you retry.");

/** Returns the whole body, so that the timeout also covers it. */
async function exchange(
  method: string,
  path: string,
  { body, signal, timeoutMs = usualTimeoutMs }: Content,
): Promise<Response> {
  const stop = new AbortController();
  const abort = () => stop.abort();
  const timer = setTimeout(abort, timeoutMs);
  signal?.addEventListener("abort", abort);
  try {
    const response = await fetch(urlOf(path), {
      method,
      headers: {
        // With a token, the node would not check the password.
        ...(token && path !== loginPath && { Authorization: `Bearer ${token}` }),
        ...(typeof body === "string" && { "Content-Type": "application/json" }),
      },
      ...(body !== undefined && { body }),
      signal: stop.signal,
    });
    return new Response(await response.arrayBuffer(), {
      status: response.status,
      headers: response.headers,
    });
  } catch (failed) {
    if (signal?.aborted) throw failed;
    throw new Refusal(
      0,
      isChange(method, path) ? unconfirmedText() : t("The node is not responding."),
    );
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", abort);
  }
}

/** A proxy may answer with the status 200 too, for example with its login page. */
async function isAnswerOfNode(method: string, path: string, response: Response): Promise<boolean> {
  if (method === "GET") return !response.headers.get("Content-Type")?.startsWith("text/html");
  try {
    const x: unknown = await response.clone().json();
    if (typeof x !== "object" || x === null) return x === true;
    return path.startsWith("v3/") && path !== loginPath ? "code" in x : Object.keys(x).length > 0;
  } catch {
    return false;
  }
}

const badGateway = 502;
const gatewayTimeout = 504;

/** Sends a request, and throws a `Refusal` if the node doesn't accept it. */
export async function send(method: string, path: string, content: Content = {}): Promise<Response> {
  const response = await exchange(method, path, content);
  if (response.ok) {
    if (await isAnswerOfNode(method, path, response)) return response;
    throw new Refusal(
      badGateway,
      t("The answer did not come from the node. If a proxy needs a login, reload the page."),
    );
  }
  const refusal = refusalOf(await response.text(), response.status);
  // A proxy may have passed the request on before it gave up.
  if (isChange(method, path) && [badGateway, gatewayTimeout].includes(response.status))
    refusal.message = `${unconfirmedText()} (${refusal.message})`;
  if (refusal.needsLogin && path !== loginPath) for (const f of listeners) f();
  throw refusal;
}

/** Reads JSON. */
export async function get<T>(path: string, fields?: Fields, signal?: AbortSignal): Promise<T> {
  return (await (await send("GET", pathOf(path, fields), { signal })).json()) as T;
}

/** The value in the frame of Nacos' v3 API. Calls of nacre have none. */
export function valueOf<T>(answer: unknown): T {
  const framed = answer as { code?: number; data?: unknown };
  return (typeof framed.code === "number" && "data" in framed ? framed.data : answer) as T;
}

/** Reads a value of Nacos' v3 API. */
export async function getValue<T>(path: string, fields?: Fields): Promise<T> {
  return valueOf<T>(await get(path, fields));
}

export type Method = "POST" | "PUT" | "DELETE";

/** Sends a change as a form. Nacos reads the parameters of DELETE only from the address. */
export const sendChange = (method: Method, path: string, fields: Fields): Promise<Response> =>
  method === "DELETE"
    ? send(method, pathOf(path, fields))
    : send(method, path, { body: new URLSearchParams(pathOf("", fields).slice(1)) });

/** Sends a change that replaces nothing unseen, and returns the value of the answer. */
export const change = async <T = unknown>(
  method: Method,
  path: string,
  fields: Fields,
): Promise<T> => valueOf<T>(await (await sendChange(method, path, fields)).json());

/** Returns the token that `setToken` needs. */
export const logIn = async (username: string, password: string): Promise<string> =>
  (await change<{ accessToken: string }>("POST", loginPath, { username, password })).accessToken;

/** The answers of all nodes that could be reached, by address. */
export interface AllNodes<T> {
  nodes: { node: string; status?: number; answer?: T; error?: string }[];
}

/** The answers of the nodes that have answered. */
export function answersOf<T>(all: AllNodes<T> | undefined): { node: string; answer: T }[] {
  return (all?.nodes ?? []).flatMap(({ node, answer, status }) =>
    answer !== undefined && (status ?? 200) < 400 ? [{ node, answer }] : [],
  );
}

/** For sums: the answers of all nodes, or nothing if one of them is missing. */
export function completeAnswersOf<T>(all: AllNodes<T> | undefined): T[] | undefined {
  return all && missingOf(all).length === 0 ? answersOf(all).map(x => x.answer) : undefined;
}

/** The nodes that have not answered. */
export function missingOf(all: AllNodes<unknown> | undefined): string[] {
  return (all?.nodes ?? [])
    .filter(x => x.answer === undefined || (x.status ?? 200) >= 400)
    .map(x => x.node);
}
