/** Users, roles and permissions, and the changes of them. */
import { get } from "../../api/node";
import { changeSeen, type Seen } from "../../api/unchanged";
import { useBase, without } from "../../parts/rebase";
import { t } from "../../words/language";
import { inWords } from "./in-words";

export const usersPath = "nacre/admin/users";

export interface Permission {
  resource: string;
  action: string;
}

export interface Role {
  name: string;
  users: string[];
  permissions: Permission[];
  /** Undefined if it doesn't exist. */
  version?: string;
}

/** `nacre/admin/users` */
export interface Access {
  /** `unused`: a label from OIDC, which no account has. */
  users: { name: string; roles: string[]; unused?: boolean }[];
  roles: Role[];
}

export const adminRole = "ROLE_ADMIN";

export const roleOf = (access: Access, name: string): Role =>
  access.roles.find(x => x.name === name) ?? { name, users: [], permissions: [] };

/** What a user may do through all roles, each once. */
export function permissionsOf(access: Access, roles: string[]): Permission[] {
  const found = new Map<string, Permission>();
  for (const x of roles.flatMap(role => roleOf(access, role).permissions))
    found.set(`${x.resource} ${x.action}`, x);
  return [...found.values()];
}

export const isAdmin = (roles: string[]): boolean => roles.includes(adminRole);

/** Whether others have the role with a user's name, and this user doesn't. */
export const isRoleOfOthers = ({ name, users }: Role): boolean =>
  users.length > 0 && !users.includes(name);

export const roleOfOthersText = (): string =>
  t("Other users have a role with this name. Give this user permissions through a role instead.");

/** The role that a dialog changes. */
export const useRole = (first: Role) =>
  useBase(
    first,
    async () => roleOf(await get(usersPath), first.name),
    x => [
      [t("Users"), x.users.join(", ")],
      [t("Permissions"), x.permissions.map(inWords).join("\n")],
    ],
  );

export const differs = (role: Role, changed: Partial<Role>): boolean =>
  JSON.stringify(role) !== JSON.stringify({ ...role, ...changed });

function sendRole(from: Role, next: Role, seen: Seen) {
  const json = (x: unknown[]) => (x.length > 0 ? JSON.stringify(x) : undefined);
  const isRevived = from.users.length === 0 && next.users.length > 0;
  const fields = {
    role: from.name,
    addUsers: json(without(next.users, from.users)),
    removeUsers: json(without(from.users, next.users)),
    // The node empties an unused role before it gives it to the user with its name.
    grant: json(without(next.permissions, isRevived ? [] : from.permissions)),
    revoke: json(without(from.permissions, next.permissions)),
  };
  return changeSeen("PUT", "nacre/admin/roles", fields, seen);
}

/** Gives a role other users or permissions. Returns the way back. */
export async function storeRole(from: Role, changed: Partial<Role>) {
  const next = { ...from, ...changed };
  const { after } = await sendRole(from, next, { name: from.name, versions: [from.version] });
  return after && (() => sendRole(next, from, after));
}
