/** Who uses the page, and what this user may do. */
import { createContext } from "preact";
import { useContext } from "preact/hooks";

export interface Me {
  /** Whether callers need a login. */
  authentication: boolean;
  /** Null without a valid login. */
  user: string | null;
  admin: boolean;
  permissions: { resource: string; action: string }[];
  /** The node that answers: `10.0.0.1:8848`. */
  self: string;
  version: string;
  hasAdmin: boolean;
  /** Whether data IDs and groups can only have ASCII letters. */
  asciiNames?: boolean;
  /** Where users come from, besides the cluster itself. */
  companyLogin?: "ldap" | "oidc";
  /** Only users who come from there have groups. */
  groups?: string[];
  groupDns?: string[];
}

/** The node shows nothing to a user of LDAP or OIDC without any permission. */
export const isShutOut = (me: Me): boolean =>
  !!me.groups && !me.admin && me.permissions.length === 0;

/** Whether the name stands for a user or group of LDAP or OIDC, which has no password here. */
export const isOutsider = (name: string): boolean => /^(ldap|oidc|group):/.test(name);

/** `config/gateway.yaml` or `naming/orders`. `*` stands for all of them. */
export type Thing = `${Kind}/${string}`;
export type Kind = "config" | "naming" | "ai";

/** The name of a service or configuration as permissions contain it. */
export const resourceOf = (namespace: string, group: string, thing: Thing): string =>
  `${namespace}:${group}:${thing}`;

/** Whether a permission covers a resource: `*` stands for any text. */
export function covers(pattern: string, resource: string): boolean {
  // Nacos also writes the default namespace as an empty text.
  const full = (x: string) => (x.startsWith(":") ? `public${x}` : x);
  const literal = (x: string) => x.replace(/[\\^$.+?()[\]{}|]/g, "\\$&");
  return new RegExp(`^${full(pattern).split("*").map(literal).join(".*")}$`, "s").test(
    full(resource),
  );
}

/** Whether a user may read (`r`) or change (`w`) something. */
export function may(
  me: Pick<Me, "admin" | "permissions">,
  action: "r" | "w",
  namespace: string,
  group: string,
  thing: Thing,
): boolean {
  return (
    me.admin ||
    me.permissions.some(
      x => x.action.includes(action) && covers(x.resource, resourceOf(namespace, group, thing)),
    )
  );
}

/** Whether a user has any permission in a namespace, or one for this kind of resources. */
export const hasPermissionIn = (me: Me, namespace: string, kind?: Kind, action = ""): boolean =>
  me.admin ||
  me.permissions.some(x => {
    const [where = "", , what = "*"] = x.resource.split(":");
    const isOtherKind = !!kind && /^(config|naming|ai)\//.test(what) && !what.startsWith(kind);
    return x.action.includes(action) && !isOtherKind && covers(`${where}:`, `${namespace}:`);
  });

export const MeContext = createContext<Me | undefined>(undefined);

export const useMe = (): Me => useContext(MeContext)!;
