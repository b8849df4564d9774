/** Dialogs that add, change and remove users. */
import { useState } from "preact/hooks";
import type { NamespaceRow } from "../../api/answers";
import { isOutsider, useMe } from "../../api/me";
import { change } from "../../api/node";
import { setOwnPassword, setPassword } from "../../api/password";
import { Command, quoted } from "../../parts/basics";
import { Ask, say } from "../../parts/dialog";
import { phrase, plural, sentence, t } from "../../words/language";
import { inWords } from "./in-words";
import { giveRole, setPermissions, takeRole, type Access } from "./lists";
import { PermissionEditor } from "./permission-editor";

type User = Access["users"][number];

const Password = ({ onInput, about }: { onInput: (x: string) => void; about?: string }) => (
  <label class="wide">
    {t("Password")}
    <input
      class="field"
      type="password"
      required
      autocomplete="new-password"
      onInput={e => onInput(e.currentTarget.value)}
    />
    {about && <span class="soft">{about}</span>}
  </label>
);

export function AddUser({ access, again }: { access: Access; again: () => void }) {
  const [name, setName] = useState("");
  const [password, write] = useState("");
  const isTaken = access.users.some(x => x.name === name);
  const { companyLogin } = useMe();
  const needsPassword = !companyLogin || !isOutsider(name);
  return (
    <Ask
      title={t("Add a user")}
      confirm={t("Add")}
      isReady={!!name && (!!password || !needsPassword) && !isTaken}
      act={async () => {
        await change("POST", "v3/auth/user", {
          username: name,
          password: needsPassword ? password : "",
        });
        again();
        say(sentence("{0} was added, and may do nothing yet", name));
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
        {isTaken && <span class="fails">{t("There is a user with this name.")}</span>}
        {companyLogin && (
          <span class="soft">
            {sentence(
              "{0} stands for a user of your company, and {1} for a group.",
              `${companyLogin}:NAME`,
              "group:NAME",
            )}
          </span>
        )}
      </label>
      {needsPassword && (
        <Password onInput={write} about={t("The user can change it after the first login.")} />
      )}
      <Command text={`nacre users add ${quoted(name || "NAME")}`} />
    </Ask>
  );
}

export function SetPassword({ user }: { user: string }) {
  const me = useMe();
  const [password, write] = useState("");
  return (
    <Ask
      title={sentence("Set a new password for {0}", user)}
      confirm={t("Change")}
      isReady={!!password}
      act={async () => {
        await (user === me.user ? setOwnPassword : setPassword)(user, password);
        say(sentence("{0} has a new password", user));
      }}
    >
      <Password
        onInput={write}
        about={t("Applications that log in as this user need it as well.")}
      />
      <Command text={`nacre users password ${quoted(user)}`} />
    </Ask>
  );
}

/** Permissions are given through a role with the user's name, as the command line does it. */
export function ChangeUser({
  user,
  access,
  namespaces,
  again,
}: {
  user: User;
  access: Access;
  namespaces: NamespaceRow[];
  again: () => void;
}) {
  const own = access.permissions.get(user.name) ?? [];
  const hasOwnRole = user.roles.includes(user.name);
  const before = hasOwnRole ? own : [];
  const [next, set] = useState(before);
  const others = access.users.filter(x => x !== user && x.roles.includes(user.name));
  const store = async () => {
    // The node refuses permissions of a role that nobody has.
    if (!hasOwnRole) await giveRole(user.name, user.name);
    await setPermissions(user.name, own, next);
    again();
  };
  const undo = async () => {
    await setPermissions(user.name, next, own);
    if (!hasOwnRole) await takeRole(user.name, user.name);
    again();
  };
  const inherited = user.roles.filter(x => x !== user.name);
  return (
    <Ask
      title={sentence("What may {0} do?", user.name)}
      confirm={t("Save")}
      isReady={next !== before}
      act={async () => {
        await store();
        say(sentence("{0} has {1}", user.name, plural(next.length, "permission")), undo);
      }}
    >
      <PermissionEditor permissions={next} onChange={set} namespaces={namespaces} />
      {inherited.length > 0 && (
        <p class="soft">{sentence("And what these roles may do: {0}.", inherited.join(", "))}</p>
      )}
      {others.length > 0 && (
        <p class="warns">
          {sentence("These users have the same role: {0}.", others.map(x => x.name).join(", "))}
        </p>
      )}
      {next[0] && (
        <Command
          text={`nacre users allow ${quoted(user.name)} ${quoted(next.at(-1)!.resource)} ${next.at(-1)!.action}`}
        />
      )}
    </Ask>
  );
}

export function RemoveUser({
  user,
  access,
  again,
}: {
  user: User;
  access: Access;
  again: () => void;
}) {
  const own = access.permissions.get(user.name) ?? [];
  const isOwnRole = !access.users.some(x => x !== user && x.roles.includes(user.name));
  return (
    <Ask
      title={sentence("Remove the user {0}?", user.name)}
      confirm={t("Remove")}
      kind="harm"
      act={async () => {
        await change("DELETE", "v3/auth/user", { username: user.name });
        // Otherwise, a later user of this name would get these permissions.
        if (isOwnRole && own.length > 0) {
          await takeRole(user.name, user.name);
          await setPermissions(user.name, own, []);
        }
        again();
        say(sentence("{0} was removed", user.name));
      }}
    >
      <div class="effect">
        <p class="strong">
          {phrase("Applications and people who log in as {0} are refused.", user.name)}
        </p>
        {own.map(x => (
          <p key={`${x.resource} ${x.action}`} class="soft">
            {inWords(x)}
          </p>
        ))}
      </div>
      <p class="soft">{t("This can't be undone, because nobody can read the password.")}</p>
      <Command text={`nacre users remove ${quoted(user.name)}`} />
    </Ask>
  );
}
