/** Dialogs that add, change and remove roles. */
import { useState } from "preact/hooks";
import type { NamespaceRow } from "../../api/answers";
import { Ask, say } from "../../parts/dialog";
import { useTyped } from "../../parts/rebase";
import { phrase, plural, sentence, t } from "../../words/language";
import { adminRole, differs, roleOf, storeRole, useRole, type Access, type Role } from "./lists";
import { PermissionEditor } from "./permission-editor";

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
  const isTaken = access.roles.some(x => x.name === name);
  return (
    <Ask
      title={t("Create role")}
      confirm={t("Create")}
      isReady={!!name && users.length > 0 && !isTaken}
      taken={t("A role with this name already exists.")}
      act={async () => {
        await storeRole(roleOf(access, name), { users });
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

export function ChangeRole(props: { role: Role; access: Access; namespaces: NamespaceRow[] }) {
  const { access, namespaces } = props;
  const [role, rebase] = useRole(props.role);
  const [permissions, setRights] = useTyped(role.permissions);
  const [users, setUsers] = useTyped(role.users);
  return (
    <Ask
      title={sentence("Edit role {0}", role.name)}
      confirm={t("Save")}
      isReady={differs(role, { users, permissions })}
      rebase={rebase}
      act={async () => {
        const undo = await storeRole(role, { users, permissions });
        say(sentence("{0} has {1}", role.name, plural(permissions.length, "permission")), undo);
      }}
    >
      <PermissionEditor permissions={permissions} onChange={setRights} namespaces={namespaces} />
      <UserBoxes access={access} chosen={users} onChange={setUsers} />
    </Ask>
  );
}

export function RemoveRole(props: { role: Role }) {
  const [role, rebase] = useRole(props.role);
  return (
    <Ask
      title={sentence("Delete role {0}?", role.name)}
      confirm={t("Delete")}
      rebase={rebase}
      act={async () => {
        const undo = await storeRole(role, { users: [], permissions: [] });
        say(sentence("Deleted {0}", role.name), undo);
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
}
