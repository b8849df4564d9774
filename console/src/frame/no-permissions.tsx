/** All that a user of LDAP or OIDC sees until an administrator grants them something. */
import { useEffect } from "preact/hooks";
import { holdWhile } from "../api/live";
import { useMe } from "../api/me";
import { Button, CopyButton } from "../parts/basics";
import { DialogHost } from "../parts/dialog";
import { t } from "../words/language";
import { askToLogOut } from "./account";

export function NoPermissions({ user }: { user: string }) {
  const { groups = [], groupDns = [] } = useMe();
  // The node refuses live updates to this user.
  useEffect(() => {
    const stop = new AbortController();
    void holdWhile(() => new Promise(end => stop.signal.addEventListener("abort", () => end())));
    return () => stop.abort();
  }, []);
  const all = [...groups, ...groupDns];
  return (
    <div class="login no-permissions">
      <div class="stack">
        <h1 tabIndex={-1}>{t("You have no permissions")}</h1>
        <p>{t("To get access, give this name to an administrator:")}</p>
        <div class="command">
          <code>{user}</code>
          <CopyButton text={user} />
        </div>
        <div>
          <h2 class="small faint">{t("Your groups")}</h2>
          <ul>
            {all.map(x => (
              <li key={x}>{x}</li>
            ))}
            {all.length === 0 && <li class="faint">{t("none")}</li>}
          </ul>
        </div>
        <div>
          <Button onClick={askToLogOut}>{t("Log out")}</Button>
        </div>
      </div>
      <DialogHost />
    </div>
  );
}
