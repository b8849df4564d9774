/** What the user may do with configurations. The node checks it again. */
import { hasPermissionIn, may, type Me } from "../../api/me";
import type { ConfigKey } from "./model";

export const mayChange = (me: Me, { namespace, group, dataId }: ConfigKey): boolean =>
  may(me, "w", namespace, group, `config/${dataId}`);

/** Exports and imports need a permission for the whole namespace. */
export const mayEverywhere = (me: Me, action: "r" | "w", namespace: string): boolean =>
  may(me, action, namespace, "*", "config/*");

/** Whether some configuration of the namespace may be created. Its name decides about the others. */
export const mayCreateSome = (me: Me, namespace: string): boolean =>
  hasPermissionIn(me, namespace, "config", "w");

/** Whether there is a namespace into which the user may copy configurations. */
export const mayCopy = (me: Me): boolean =>
  me.admin ||
  me.permissions.some(x => x.action.includes("w") && /:\*:(?:\*|config\/\*)$/.test(x.resource));
