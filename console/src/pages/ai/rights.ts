import { may, type Me } from "../../api/me";

/** One permission covers all kinds of AI resources with this name. */
export const mayChangeAi = (me: Me, namespace: string, name: string): boolean =>
  may(me, "w", namespace, "DEFAULT_GROUP", `ai/${name}`);
