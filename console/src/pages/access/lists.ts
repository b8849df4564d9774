/** Users, roles and permissions, and the changes of them. */
import { useEffect, useReducer, useState } from "preact/hooks";
import { onRefresh, type Known } from "../../api/live";
import { change, getValue, Refusal, type Fields } from "../../api/node";
import { t } from "../../words/language";

interface PageOf<Row> {
  totalCount: number;
  pageItems: Row[];
}

interface RoleRow {
  role: string;
  username: string;
}

export interface Permission {
  resource: string;
  action: string;
}

interface PermissionRow extends Permission {
  role: string;
}

export interface Access {
  users: { name: string; roles: string[] }[];
  /** By the name of the role. */
  permissions: Map<string, Permission[]>;
}

export const adminRole = "ROLE_ADMIN";

/** The node returns at most this many rows. */
const pageSize = 10_000;

async function readAll<Row>(path: string, filter: Fields = {}): Promise<Row[]> {
  const rows: Row[] = [];
  for (let pageNo = 1; ; ++pageNo) {
    const page = await getValue<PageOf<Row>>(path, {
      ...filter,
      pageNo,
      pageSize,
      search: "accurate",
    });
    rows.push(...page.pageItems);
    if (rows.length >= page.totalCount || page.pageItems.length === 0) return rows;
  }
}

async function readAccess(): Promise<Access> {
  const [users, roles, permissions] = await Promise.all([
    readAll<{ username: string }>("v3/auth/user/list"),
    readAll<RoleRow>("v3/auth/role/list"),
    readAll<PermissionRow>("v3/auth/permission/list"),
  ]);
  const byRole = new Map<string, Permission[]>();
  for (const { role, resource, action } of permissions)
    byRole.set(role, [...(byRole.get(role) ?? []), { resource, action }]);
  return {
    users: users.map(({ username: name }) => ({
      name,
      roles: roles.filter(x => x.username === name).map(x => x.role),
    })),
    permissions: byRole,
  };
}

export function useAccess(): Known<Access> {
  const [known, set] = useState<Known<Access>>({});
  const [count, again] = useReducer((x: number) => x + 1, 0);
  useEffect(() => onRefresh(() => again(0)), []);
  useEffect(() => {
    let show = set;
    readAccess().then(
      answer => show({ answer }),
      (failed: unknown) =>
        show({ refusal: failed instanceof Refusal ? failed : new Refusal(0, String(failed)) }),
    );
    return () => {
      show = () => undefined; // a later read has replaced this one
    };
  }, [count]);
  return known;
}

/** What a user may do through all roles, each once. */
export function permissionsOf(access: Access, roles: string[]): Permission[] {
  const found = new Map<string, Permission>();
  for (const x of roles.flatMap(role => access.permissions.get(role) ?? []))
    found.set(`${x.resource} ${x.action}`, x);
  return [...found.values()];
}

export const isAdmin = (roles: string[]): boolean => roles.includes(adminRole);

export const giveRole = (username: string, role: string) =>
  change("POST", "v3/auth/role", { username, role });
export const takeRole = (username: string, role: string) =>
  change("DELETE", "v3/auth/role", { username, role });

/** Whether others have the role with a user's name, and this user doesn't. */
export function isRoleOfOthers(access: Access, name: string): boolean {
  const holders = access.users.filter(x => x.roles.includes(name));
  return holders.length > 0 && !holders.some(x => x.name === name);
}

export const roleOfOthersText = (): string =>
  t("Other users have a role with this name. Give this user permissions through a role instead.");

/** Gives a user the role with the same name. Asks the node, as the page may be out of date. */
export async function giveOwnRole(name: string): Promise<void> {
  const holders = await readAll<RoleRow>("v3/auth/role/list", { role: name });
  if (holders.some(x => x.username === name)) return;
  if (holders.length > 0) throw new Error(roleOfOthersText());
  await giveRole(name, name);
}

/**
 * Removes the permissions of a role that no user has: a new user with its name would get them.
 * Call this after a change, because the node then has current data.
 */
export async function clearUnusedRole(role: string): Promise<void> {
  const holders = await readAll("v3/auth/role/list", { role });
  if (holders.length === 0) await change("DELETE", "v3/auth/role", { role });
}

/** Makes `next` the permissions of a role. */
export async function setPermissions(
  role: string,
  before: Permission[],
  next: Permission[],
): Promise<void> {
  const has = (list: Permission[], x: Permission) =>
    list.some(y => y.resource === x.resource && y.action === x.action);
  // The new ones first, so that nobody loses access in between.
  for (const x of next.filter(y => !has(before, y)))
    await change("POST", "v3/auth/permission", { role, ...x });
  for (const x of before.filter(y => !has(next, y)))
    await change("DELETE", "v3/auth/permission", { role, ...x });
}
