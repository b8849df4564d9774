/** Dialogs that add, change and remove roles. */
import { useState } from "preact/hooks";
import type { NamespaceRow } from "../../api/answers";
import { change } from "../../api/node";
import { Ask, say } from "../../parts/dialog";
import { phrase, plural, sentence, t } from "../../words/language";
import {
  adminRole,
  giveRole,
  setPermissions,
  takeRole,
  type Access,
  type Permission,
} from "./lists";
import { PermissionEditor } from "./permission-editor";

interface Role {
  name: string;
  users: string[];
  permissions: Permission[];
}

/** A box for each user. */
const UserBoxes = ({
  access,
  chosen,
  onChange,
}: {
  access: Access;
  chosen: string[];
  onChange: (x: string[]) => void;
}) => (
  <fieldset class="boxes">
    <legend>{t("Users with this role")}</legend>
    {access.users
      .filter(x => !x.roles.includes(adminRole))
      .map(({ name }) => (
        <label key={name} class="row">
          <input
            type="checkbox"
            checked={chosen.includes(name)}
            onChange={e =>
              onChange(e.currentTarget.checked ? [...chosen, name] : chosen.filter(x => x !== name))
            }
          />
          {name}
        </label>
      ))}
  </fieldset>
);

export function AddRole({ access }: { access: Access }) {
  const [name, setName] = useState("");
  const [users, setUsers] = useState<string[]>([]);
  const isTaken = access.permissions.has(name) || access.users.some(x => x.roles.includes(name));
  return (
    <Ask
      title={t("Create role")}
      confirm={t("Create")}
      isReady={!!name && users.length > 0 && !isTaken}
      act={async () => {
        for (const user of users) await giveRole(user, name);
        say(sentence("Created {0} without permissions", name));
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
        {isTaken && <span class="fails">{t("A role with this name already exists.")}</span>}
      </label>
      <UserBoxes access={access} chosen={users} onChange={setUsers} />
    </Ask>
  );
}

export function ChangeRole({
  role,
  access,
  namespaces,
}: {
  role: Role;
  access: Access;
  namespaces: NamespaceRow[];
}) {
  const [permissions, setRights] = useState(role.permissions);
  const [users, setUsers] = useState(role.users);
  const store = async (from: Omit<Role, "name">, next: Omit<Role, "name">) => {
    for (const x of next.users.filter(y => !from.users.includes(y))) await giveRole(x, role.name);
    await setPermissions(role.name, from.permissions, next.permissions);
    for (const x of from.users.filter(y => !next.users.includes(y))) await takeRole(x, role.name);
  };
  return (
    <Ask
      title={sentence("Edit role {0}", role.name)}
      confirm={t("Save")}
      isReady={permissions !== role.permissions || users !== role.users}
      act={async () => {
        const next = { users, permissions };
        await store(role, next);
        say(sentence("{0} has {1}", role.name, plural(permissions.length, "permission")), () =>
          store(next, role),
        );
      }}
    >
      <PermissionEditor permissions={permissions} onChange={setRights} namespaces={namespaces} />
      <UserBoxes access={access} chosen={users} onChange={setUsers} />
    </Ask>
  );
}

export const RemoveRole = ({ role }: { role: Role }) => (
  <Ask
    title={sentence("Delete role {0}?", role.name)}
    confirm={t("Delete")}
    act={async () => {
      // Without a user, it is taken from all of them.
      await change("DELETE", "v3/auth/role", { role: role.name });
      await setPermissions(role.name, role.permissions, []);
      say(sentence("Deleted {0}", role.name), async () => {
        for (const x of role.users) await giveRole(x, role.name);
        await setPermissions(role.name, [], role.permissions);
      });
    }}
  >
    <div class="effect">
      <p class="strong">
        {phrase(
          "{0} will lose {1}.",
          plural(role.users.length, "user"),
          plural(role.permissions.length, "permission"),
        )}
      </p>
      {role.users.length > 0 && <p class="soft">{role.users.join(", ")}</p>}
    </div>
  </Ask>
);
