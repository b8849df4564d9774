import { useState } from "preact/hooks";
import { useMe } from "../api/me";
import { logIn, Refusal, setToken } from "../api/node";
import { startProviderLogin } from "../api/provider";
import { Command, State } from "../parts/basics";
import { t } from "../words/language";
import { Logo } from "./logo";

export function Login({
  onLogin,
  firstComplaint = "",
}: {
  onLogin: () => Promise<void>;
  firstComplaint?: string;
}) {
  const me = useMe();
  const [user, setUser] = useState("");
  const [password, setPassword] = useState("");
  const [isSent, setSent] = useState(false);
  const [complaint, complain] = useState(firstComplaint);
  const hasProvider = me.companyLogin === "oidc";
  const send = async () => {
    setSent(true);
    complain("");
    try {
      const token = await logIn(user, password);
      // While clients need no login, the main port answers a wrong password with this token.
      if (token === "AUTH_DISABLED") throw new Refusal(403, "user not found!");
      setToken(token);
      await onLogin();
    } catch (failed) {
      const isWrong = failed instanceof Refusal && failed.isWrongPassword;
      complain(isWrong ? t("Incorrect username or password") : (failed as Error).message);

      setSent(false);
    }
  };
  return (
    <div class="login">
      <form
        class="stack"
        onSubmit={e => {
          e.preventDefault();
          void send();
        }}
      >
        <h1 class="brand">
          <Logo />
          nacre
        </h1>
        <p class="soft">{me.self}</p>
        {hasProvider && (
          <>
            <button
              type="button"
              class="button main"
              autofocus
              onClick={() => {
                complain("");
                startProviderLogin().catch((failed: unknown) =>
                  complain((failed as Error).message),
                );
              }}
            >
              {t("Log in with SSO")}
            </button>
            <p class="small soft">{t("Or log in with a local account:")}</p>
          </>
        )}
        <label class="wide">
          {t("Username")}
          <input
            class="field"
            required
            autofocus={!hasProvider}
            autocomplete="username"
            autocapitalize="none"
            spellcheck={false}
            value={user}
            onInput={e => setUser(e.currentTarget.value)}
          />
        </label>
        <label class="wide">
          {t("Password")}
          <input
            class="field"
            type="password"
            required
            autocomplete="current-password"
            value={password}
            onInput={e => setPassword(e.currentTarget.value)}
          />
        </label>
        <p role="alert">{complaint && <State kind="fails">{complaint}</State>}</p>
        <button type="submit" class={hasProvider ? "button" : "button main"} disabled={isSent}>
          {isSent ? t("Logging in…") : t("Log in")}
        </button>
        {me.companyLogin === "ldap" && (
          <p class="small soft">
            {t(
              "You can log in with your LDAP account. The following applies to local accounts only.",
            )}
          </p>
        )}
        <p class="small soft">
          {me.hasAdmin
            ? t("Forgot your password? Reset it on the node's host:")
            : t("No administrator exists yet. Create one on the node's host:")}
        </p>
        <Command text={`sudo nacre password ${user || "nacos"}`} />
      </form>
    </div>
  );
}
