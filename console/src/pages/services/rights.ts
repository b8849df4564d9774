/** What the user may do with services. The node checks it again. */
import { hasPermissionIn, may, type Me } from "../../api/me";
import type { ServiceId } from "./names";

export const mayChange = (me: Me, x: ServiceId): boolean =>
  may(me, "w", x.namespace, x.group, `naming/${x.name}`);

/** Whether some service of the namespace may be created. Its name decides about the others. */
export const mayCreateSome = (me: Me, namespace: string): boolean =>
  hasPermissionIn(me, namespace, "naming", "w");

/** Whether a user may do something with the services of all namespaces. */
export const mayEverywhere = (me: Me, action: "r" | "w", namespace = "*"): boolean =>
  may(me, action, namespace, "*", "naming/*");
