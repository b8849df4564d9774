/** Who may do what? */
import type { Namespaces } from "../../api/answers";
import { useLive } from "../../api/live";
import { isOutsider, useMe } from "../../api/me";
import { ChangePassword } from "../../frame/account";
import type { Page } from "../../frame/frame";
import { to } from "../../frame/place";
import { Act } from "../../parts/act";
import { AdminSteps, toLogin } from "../../parts/admin";
import { ButtonLink, Head, Tabs, Terminal } from "../../parts/basics";
import { openDialog } from "../../parts/dialog";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { phrase, plural, sentence, t } from "../../words/language";
import { Callers } from "./callers";
import { inWords } from "./in-words";
import { isAdmin, permissionsOf, usersPath, type Access, type Permission } from "./lists";
import { MayTest } from "./may-test";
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
    <span class="faint">{t("none")}</span>
  );

const NameList = ({ names }: { names: string[] }) =>
  names.length > 0 ? (
    <span class="user-name">{names.join(", ")}</span>
  ) : (
    <span class="faint">–</span>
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
              <span class="warns">{t("Authentication is disabled.")}</span>{" "}
              {t("Anyone who can open this console can change all services and configurations.")}
            </>
          }
          actions={<ButtonLink href={toLogin()}>{t("Log in")}</ButtonLink>}
        />
        <AdminSteps />
      </>
    );
  return (
    <>
      <Head title={t("Users")} answer={t("Only administrators can view users and permissions.")} />
      <p>{phrase("You are logged in as {0}. Your permissions:", <strong>{me.user}</strong>)}</p>
      <PermissionList permissions={me.permissions} />
      {!!me.groups?.length && <p>{sentence("Your groups: {0}", me.groups.join(", "))}</p>}
      <p class="soft">{t("Ask an administrator if you need more access.")}</p>
    </>
  );
}

function Users({ access }: { access: Access }) {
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
            cell: x => <span class="strong user-name">{x.name}</span>,
            by: x => x.name,
          },
          { title: t("Roles"), cell: x => <NameList names={x.roles} /> },
          {
            title: t("Permissions"),
            phone: "whole",
            cell: x =>
              isAdmin(x.roles) ? (
                t("all resources")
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
                    onClick={open(<ChangeUser user={x} access={access} namespaces={spaces} />)}
                  >
                    {t("Permissions…")}
                  </Act>
                )}
                {!(me.companyLogin && isOutsider(x.name)) && (
                  <Act
                    kind="tiny"
                    onClick={open(
                      x.name === me.user ? (
                        <ChangePassword user={x.name} />
                      ) : (
                        <SetPassword user={x.name} />
                      ),
                    )}
                  >
                    {t("Reset password…")}
                  </Act>
                )}
                {!isAdmin(x.roles) && (
                  <Act kind="tiny" onClick={open(<RemoveUser user={x} access={access} />)}>
                    {t("Delete…")}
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

function Roles({ access }: { access: Access }) {
  const spaces = useLive<Namespaces>("nacre/admin/namespaces").answer?.namespaces ?? [];
  return (
    <section class="stack">
      <p class="soft">
        {t(
          "A role grants permissions to all its users. Permissions granted directly to a user are stored in a role with the user's name.",
        )}
      </p>
      <Table
        label={t("Roles")}
        keyOf={x => x.name}
        rows={access.roles}
        sortBy={t("Role")}
        columns={[
          {
            title: t("Role"),
            cell: x => <span class="strong user-name">{x.name}</span>,
            by: x => x.name,
          },
          { title: t("Users"), cell: x => <NameList names={x.users} /> },
          {
            title: t("Permissions"),
            phone: "whole",
            cell: x =>
              isAdmin([x.name]) ? (
                t("all resources")
              ) : (
                <PermissionList permissions={x.permissions} />
              ),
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
                      openDialog(<ChangeRole role={x} access={access} namespaces={spaces} />)
                    }
                  >
                    {t("Edit…")}
                  </Act>
                  <Act kind="tiny" onClick={() => openDialog(<RemoveRole role={x} />)}>
                    {t("Delete…")}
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
  const known = useLive<Access>(usersPath);
  if (!known.answer)
    return (
      <>
        <Head title={t("Users")} />
        <Waiting of={known} />
      </>
    );
  const access = known.answer;
  const admins = access.users.filter(x => isAdmin(x.roles)).length;
  const tab = ["roles", "callers"].find(x => x === place.query.get("tab")) ?? "users";
  return (
    <>
      <Head
        title={t("Users")}
        answer={
          <>
            {me.authentication ? (
              <span class="works">{t("Authentication is enabled.")}</span>
            ) : (
              <span class="warns">{t("Authentication is disabled.")}</span>
            )}{" "}
            {phrase(
              me.companyLogin
                ? "{0}, including {1}. Administrators with a company login are not counted."
                : "{0}, including {1}.",
              plural(access.users.length, "user"),
              plural(admins, "administrator"),
            )}
          </>
        }
        actions={
          tab === "users" ? (
            <Act kind="main" onClick={() => openDialog(<AddUser access={access} />)}>
              {t("Create user…")}
            </Act>
          ) : (
            tab === "roles" && (
              <Act kind="main" onClick={() => openDialog(<AddRole access={access} />)}>
                {t("Create role…")}
              </Act>
            )
          )
        }
      />
      <Tabs
        tabs={[
          { id: "users", title: t("Users"), count: access.users.length },
          { id: "roles", title: t("Roles") },
          { id: "callers", title: t("Callers") },
        ]}
        current={tab}
        href={id => to("users", "", { tab: id })}
      />
      {tab === "users" && <Users access={access} />}
      {tab === "roles" && <Roles access={access} />}
      {tab === "callers" && <Callers />}
      <Terminal commands={["nacre users list", "nacre users permissions", "nacre users callers"]} />
    </>
  );
};
