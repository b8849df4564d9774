/** Who may do what? */
import { useLive } from "../../api/live";
import { isOutsider, useMe } from "../../api/me";
import type { Namespaces } from "../../api/answers";
import type { Page } from "../../frame/frame";
import { to } from "../../frame/place";
import { Act } from "../../parts/act";
import { ButtonLink, Command, Head, Tabs, Terminal } from "../../parts/basics";
import { openDialog } from "../../parts/dialog";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { phrase, plural, sentence, t } from "../../words/language";
import { MayTest } from "./may-test";
import { inWords } from "./in-words";
import { isAdmin, permissionsOf, useAccess, type Access, type Permission } from "./lists";
import { AddRole, ChangeRole, RemoveRole } from "./role-dialogs";
import { AddUser, ChangeUser, RemoveUser, SetPassword } from "./user-dialogs";

const PermissionList = ({ permissions }: { permissions: Permission[] }) =>
  permissions.length > 0 ? (
    <ul>
      {permissions.map(x => (
        <li key={`${x.resource} ${x.action}`} title={`${x.resource} ${x.action}`}>
          {inWords(x)}
        </li>
      ))}
    </ul>
  ) : (
    <span class="faint">{t("nothing")}</span>
  );

/** What everybody may see about their own rights. */
function OwnRights() {
  const me = useMe();
  if (!me.user)
    return (
      <>
        <Head
          title={t("Users")}
          answer={
            <>
              <span class="warns">{t("Authentication is off.")}</span>{" "}
              {t("Everyone who reaches this node may do everything, except for managing users.")}
            </>
          }
          actions={me.hasAdmin && <ButtonLink href={to("login")}>{t("Log in")}</ButtonLink>}
        />
        {!me.hasAdmin && (
          <>
            <p class="soft">{t("Create the first administrator on the node's machine:")}</p>
            <Command text="sudo nacre password nacos" />
          </>
        )}
      </>
    );
  return (
    <>
      <Head title={t("Users")} answer={t("Only administrators see users and their permissions.")} />
      <p>{phrase("You are logged in as {0}, and may do this:", <strong>{me.user}</strong>)}</p>
      <PermissionList permissions={me.permissions} />
      {!!me.groups?.length && <p>{sentence("Your groups: {0}", me.groups.join(", "))}</p>}
      <p class="soft">{t("Ask an administrator if you need more.")}</p>
    </>
  );
}

function Users({ access, again }: { access: Access; again: () => void }) {
  const me = useMe();
  const spaces = useLive<Namespaces>("nacre/admin/namespaces").answer?.namespaces ?? [];
  const open = (dialog: preact.VNode) => () => openDialog(dialog);
  return (
    <div class="stack loose">
      <MayTest access={access} namespaces={spaces.map(x => x.namespaceId)} />
      <Table
        label={t("Users")}
        keyOf={x => x.name}
        rows={access.users}
        sortBy={t("User")}
        columns={[
          {
            title: t("User"),
            cell: x => <span class="strong">{x.name}</span>,
            by: x => x.name,
          },
          { title: t("Roles"), cell: x => x.roles.join(", ") || <span class="faint">–</span> },
          {
            title: t("May do"),
            phone: "whole",
            cell: x =>
              isAdmin(x.roles) ? (
                t("everything")
              ) : (
                <PermissionList permissions={permissionsOf(access, x.roles)} />
              ),
          },
          {
            title: "",
            phone: "whole",
            kind: "number",
            cell: x => (
              <div class="row right">
                {!isAdmin(x.roles) && (
                  <Act
                    kind="tiny"
                    onClick={open(
                      <ChangeUser user={x} access={access} namespaces={spaces} again={again} />,
                    )}
                  >
                    {t("Permissions…")}
                  </Act>
                )}
                {!(me.companyLogin && isOutsider(x.name)) && (
                  <Act kind="tiny" onClick={open(<SetPassword user={x.name} />)}>
                    {t("Password…")}
                  </Act>
                )}
                {!isAdmin(x.roles) && (
                  <Act
                    kind="tiny"
                    onClick={open(<RemoveUser user={x} access={access} again={again} />)}
                  >
                    {t("Remove…")}
                  </Act>
                )}
              </div>
            ),
          },
        ]}
      />
    </div>
  );
}

function Roles({ access, again }: { access: Access; again: () => void }) {
  const spaces = useLive<Namespaces>("nacre/admin/namespaces").answer?.namespaces ?? [];
  const names = new Set([...access.permissions.keys(), ...access.users.flatMap(x => x.roles)]);
  const rows = [...names].map(name => ({
    name,
    users: access.users.filter(x => x.roles.includes(name)).map(x => x.name),
    permissions: access.permissions.get(name) ?? [],
  }));
  return (
    <section class="stack">
      <p class="soft">
        {t(
          "Users with the same role may do the same. A user who was given permissions directly has a role of the same name.",
        )}
      </p>
      <Table
        label={t("Roles")}
        keyOf={x => x.name}
        rows={rows}
        sortBy={t("Role")}
        columns={[
          { title: t("Role"), cell: x => <span class="strong">{x.name}</span>, by: x => x.name },
          { title: t("Users"), cell: x => x.users.join(", ") || <span class="faint">–</span> },
          {
            title: t("May do"),
            phone: "whole",
            cell: x =>
              isAdmin([x.name]) ? t("everything") : <PermissionList permissions={x.permissions} />,
          },
          {
            title: "",
            phone: "whole",
            kind: "number",
            cell: x =>
              !isAdmin([x.name]) && (
                <div class="row right">
                  <Act
                    kind="tiny"
                    onClick={() =>
                      openDialog(
                        <ChangeRole role={x} access={access} namespaces={spaces} again={again} />,
                      )
                    }
                  >
                    {t("Change…")}
                  </Act>
                  <Act
                    kind="tiny"
                    onClick={() => openDialog(<RemoveRole role={x} again={again} />)}
                  >
                    {t("Remove…")}
                  </Act>
                </div>
              ),
          },
        ]}
      />
    </section>
  );
}

/** Managing users needs a login, also if nothing else does. */
export const UsersPage: Page = ({ place }) => {
  const me = useMe();
  return me.admin && me.user ? <AllUsers place={place} /> : <OwnRights />;
};

const AllUsers: Page = ({ place }) => {
  const me = useMe();
  const known = useAccess();
  if (!known.answer)
    return (
      <>
        <Head title={t("Users")} />
        <Waiting of={known} />
      </>
    );
  const access = known.answer;
  const admins = access.users.filter(x => isAdmin(x.roles)).length;
  const tab = place.query.get("tab") === "roles" ? "roles" : "users";
  return (
    <>
      <Head
        title={t("Users")}
        answer={
          <>
            {me.authentication ? (
              <span class="works">{t("Authentication is on.")}</span>
            ) : (
              <span class="warns">{t("Authentication is off.")}</span>
            )}{" "}
            {phrase(
              "{0}, {1} of them administrators.",
              plural(access.users.length, "user"),
              String(admins),
            )}
          </>
        }
        actions={
          tab === "users" ? (
            <Act
              kind="main"
              onClick={() => openDialog(<AddUser access={access} again={known.again} />)}
            >
              {t("Add a user…")}
            </Act>
          ) : (
            <Act
              kind="main"
              onClick={() => openDialog(<AddRole access={access} again={known.again} />)}
            >
              {t("Add a role…")}
            </Act>
          )
        }
      />
      <Tabs
        tabs={[
          { id: "users", title: t("Users"), count: access.users.length },
          { id: "roles", title: t("Roles") },
        ]}
        current={tab}
        href={id => to("users", "", { tab: id })}
      />
      {tab === "users" ? (
        <Users access={access} again={known.again} />
      ) : (
        <Roles access={access} again={known.again} />
      )}
      <Terminal commands={["nacre users list", "nacre users permissions"]} />
    </>
  );
};
