/** What users do with their own login. */
import { useState } from "preact/hooks";
import { logIn, Refusal, setToken } from "../api/node";
import { setOwnPassword } from "../api/password";
import { discardUnsaved, hasUnsaved } from "../api/unsaved";
import { Ask, openDialog, say } from "../parts/dialog";
import { NewPassword, PasswordField } from "../parts/password";
import { t } from "../words/language";

function logOut(): Promise<void> {
  discardUnsaved();
  setToken("");
  location.reload();
  return new Promise(() => undefined); // nothing may be read without the login
}

export function askToLogOut(): void {
  if (!hasUnsaved()) return void logOut();
  openDialog(
    <Ask title={t("Log out?")} confirm={t("Discard and log out")} kind="harm" act={logOut}>
      <p>{t("You have unsaved changes. They will be lost.")}</p>
    </Ask>,
  );
}

export function ChangePassword({ user }: { user: string }) {
  const [current, setCurrent] = useState("");
  const [password, set] = useState("");
  const act = async () => {
    await logIn(user, current).catch((failed: unknown) => {
      const isWrong = failed instanceof Refusal && failed.isWrongPassword;
      throw isWrong ? new Error(t("The current password is incorrect")) : failed;
    });
    await setOwnPassword(user, password);
    say(t("Password changed"));
  };
  return (
    <Ask title={t("Change password")} confirm={t("Save")} isReady={!!password} act={act}>
      <PasswordField label={t("Current password")} kind="current-password" onInput={setCurrent} />
      <NewPassword onChange={set} />
      <p class="soft">{t("Applications that log in as this user will need the new password.")}</p>
    </Ask>
  );
}
