/** Dialogs that add, change and remove users. */
import { useState } from "preact/hooks";
import type { NamespaceRow } from "../../api/answers";
import { isOutsider, useMe } from "../../api/me";
import { change } from "../../api/node";
import { setPassword } from "../../api/password";
import { Choice, Command, quoted } from "../../parts/basics";
import { Ask, say } from "../../parts/dialog";
import { namespaceOptions, useNamespaces } from "../../parts/namespace";
import { NewPassword } from "../../parts/password";
import { useTyped } from "../../parts/rebase";
import { phrase, plural, sentence, t } from "../../words/language";
import { inWords } from "./in-words";
import {
  differs,
  isRoleOfOthers,
  roleOf,
  roleOfOthersText,
  storeRole,
  useRole,
  usersPath,
  type Access,
} from "./lists";
import { PermissionEditor } from "./permission-editor";

type User = Access["users"][number];

export function AddUser({ access }: { access: Access }) {
  const [name, setName] = useState("");
  const [password, write] = useState("");
  const isTaken = access.users.some(x => x.name === name);
  const [namespace, setNamespace] = useState("");
  const [action, setAction] = useState("r");
  const namespaces = useNamespaces() ?? [];
  const { companyLogin } = useMe();
  const needsPassword = !companyLogin || !isOutsider(name);
  const isRoleTaken = !!namespace && isRoleOfOthers(roleOf(access, name));
  return (
    <Ask
      title={t("Create user")}
      confirm={t("Create")}
      isReady={!!name && (!!password || !needsPassword) && !isTaken && !isRoleTaken}
      act={async () => {
        await change("POST", usersPath, {
          username: name,
          password: needsPassword ? password : "",
          grant: namespace ? JSON.stringify([{ resource: `${namespace}:*:*`, action }]) : undefined,
        });
        say(sentence("Created {0}", name));
      }}
    >
      <label class="wide">
        {t("Name")}
        <input
          class="field"
          required
          autocomplete="off"
          spellcheck={false}
          onInput={e => setName(e.currentTarget.value.trim())}
        />
        {isTaken && <span class="fails">{t("A user with this name already exists.")}</span>}
        {companyLogin && (
          <span class="soft">
            {sentence(
              "For an external user, enter the full name that they see after logging in, such as {0}. For a group, use {1}.",
              companyLogin === "oidc" ? "oidc:alice#…" : "ldap:alice",
              "group:NAME",
            )}
          </span>
        )}
      </label>
      {needsPassword && <NewPassword onChange={write} />}
      <div class="row fields">
        <label class="wide">
          {t("Access to")}
          <select
            class="field"
            value={namespace}
            onChange={e => setNamespace(e.currentTarget.value)}
          >
            <option value="">{t("No namespace yet")}</option>
            {namespaceOptions(namespaces)}
          </select>
        </label>
        {namespace && (
          <Choice
            legend={t("Permission")}
            options={[
              ["r", t("read")],
              ["rw", t("read and write")],
            ]}
            value={action}
            onChange={setAction}
          />
        )}
      </div>
      {isRoleTaken && <p class="fails">{roleOfOthersText()}</p>}
      <Command text={`nacre users add ${quoted(name || "NAME")}`} />
    </Ask>
  );
}

export function SetPassword({ user }: { user: string }) {
  const [password, write] = useState("");
  return (
    <Ask
      title={sentence("Reset password for {0}", user)}
      confirm={t("Save")}
      isReady={!!password}
      act={async () => {
        await setPassword(user, password);
        say(sentence("Password changed for {0}", user));
      }}
    >
      <NewPassword onChange={write} />
      <p class="soft">{t("Applications that log in as this user will need the new password.")}</p>
      <Command text={`nacre users password ${quoted(user)}`} />
    </Ask>
  );
}

/** Permissions are given through a role with the user's name, as the command line does it. */
export function ChangeUser({
  user,
  access,
  namespaces,
}: {
  user: User;
  access: Access;
  namespaces: NamespaceRow[];
}) {
  const [role, rebase] = useRole(roleOf(access, user.name));
  const hasOwnRole = role.users.includes(user.name);
  // The node drops the permissions of a role that nobody has.
  const before = hasOwnRole ? role : { ...role, permissions: [] };
  const [next, set] = useTyped(before.permissions);
  const others = role.users.filter(x => x !== user.name);
  const isRoleTaken = isRoleOfOthers(role);
  const inherited = user.roles.filter(x => x !== user.name);
  return (
    <Ask
      title={sentence("Permissions of {0}", user.name)}
      confirm={t("Save")}
      isReady={differs(before, { permissions: next }) && !isRoleTaken}
      rebase={rebase}
      act={async () => {
        const undo = await storeRole(before, { users: [...others, user.name], permissions: next });
        say(sentence("{0} has {1}", user.name, plural(next.length, "permission")), undo);
      }}
    >
      <PermissionEditor permissions={next} onChange={set} namespaces={namespaces} />
      {inherited.length > 0 && (
        <p class="soft">
          {sentence("Also inherits the permissions of these roles: {0}.", inherited.join(", "))}
        </p>
      )}
      {isRoleTaken && <p class="fails">{roleOfOthersText()}</p>}
      {hasOwnRole && others.length > 0 && (
        <p class="warns">
          {sentence("This also affects users with the same role: {0}.", others.join(", "))}
        </p>
      )}
      {next[0] && !isRoleTaken && (
        <Command
          text={`nacre users allow ${quoted(user.name)} ${quoted(next.at(-1)!.resource)} ${next.at(-1)!.action}`}
        />
      )}
    </Ask>
  );
}

export function RemoveUser({ user, access }: { user: User; access: Access }) {
  const own = roleOf(access, user.name).permissions;
  const isEntry = !!useMe().companyLogin && isOutsider(user.name);
  const isPerson = isEntry && !user.name.startsWith("group:");
  return (
    <Ask
      title={sentence("Delete user {0}?", user.name)}
      confirm={t("Delete")}
      kind="harm"
      act={async () => {
        const answer = await change<{ loginsEnded: boolean }>("DELETE", usersPath, {
          username: user.name,
        });
        if (!isPerson) say(sentence("Deleted {0}", user.name));
        else if (answer.loginsEnded)
          say(sentence("Deleted {0}. Their logins have ended.", user.name));
        else
          say(
            sentence(
              "Deleted {0}. Ending their logins needs this kind of company login.",
              user.name,
            ),
          );
      }}
    >
      <div class="effect">
        <p class="strong">
          {isPerson
            ? phrase("{0} will be logged out, and lose the permissions of this entry.", user.name)
            : isEntry
              ? t("The members of this group will lose the permissions of this entry.")
              : phrase(
                  "People and applications will no longer be able to log in as {0}.",
                  user.name,
                )}
        </p>
        {own.map(x => (
          <p key={`${x.resource} ${x.action}`} class="soft">
            {inWords(x)}
          </p>
        ))}
      </div>
      {isPerson && (
        <p>
          {t(
            "They can log in again, with the permissions of their groups. To prevent that, first disable their company account.",
          )}
        </p>
      )}
      <p class="soft">{t("This can't be undone.")}</p>
      <Command text={`nacre users remove ${quoted(user.name)}`} />
    </Ask>
  );
}
