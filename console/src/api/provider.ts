/** The login at an OIDC provider. The page leaves for the provider, and is loaded again later. */
import { change, setToken, urlOf } from "./node";
import { pendingLogin } from "./settings";
import { leaveBriefly } from "./unsaved";

/** What the tab remembers in between. */
interface Pending {
  /** The secret that proves that this tab has started the login. */
  attempt: string;
  /** The page that the user wanted to see. */
  hash: string;
}

const redirectUri = urlOf("v1/auth/oidc/callback").href;

/** Opens the login page of the provider. */
export async function startProviderLogin(): Promise<void> {
  const { url, attempt } = await change<{ url: string; attempt: string }>(
    "POST",
    "v1/auth/oidc/login",
    { redirectUri },
  );
  pendingLogin.write(JSON.stringify({ attempt, hash: location.hash } satisfies Pending));
  leaveBriefly(() => location.assign(url));
}

/** The login that this tab has started. It can only be finished once. */
export function takePendingLogin(): Pending | undefined {
  const text = pendingLogin.read();
  pendingLogin.write(undefined);
  return text ? (JSON.parse(text) as Pending) : undefined;
}

/** Exchanges the answer of the provider for a token. */
export async function finishProviderLogin(
  { attempt }: Pending,
  answer: URLSearchParams,
): Promise<void> {
  const { accessToken } = await change<{ accessToken: string }>("POST", "v1/auth/oidc/callback", {
    attempt,
    redirectUri,
    code: answer.get("code") ?? "",
    state: answer.get("state") ?? "",
  });
  setToken(accessToken);
}
