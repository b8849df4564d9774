/** Permissions in words: "read all configurations of the group finance in production". */
import { namespaceName } from "../../parts/namespace";
import { sentence, t } from "../../words/language";
import type { Permission } from "./lists";

export function thingInWords(resource: string): string {
  if (resource === "*" || resource === "*:*:*") return t("all resources");
  const parts = /^([^:]*):([^:]+):(?:\*|(config|naming|ai)\/(.+))$/.exec(resource);
  if (!parts) return resource;
  const [, namespace = "", group = "", kind = "*", one = "*"] = parts;
  const what =
    kind === "*"
      ? t("all resources")
      : one === "*"
        ? kind === "config"
          ? t("all configurations")
          : kind === "ai"
            ? t("all AI resources")
            : t("all services")
        : sentence(
            kind === "config"
              ? "configuration {0}"
              : kind === "ai"
                ? "AI resource {0}"
                : "service {0}",
            one,
          );
  const where = group === "*" ? what : sentence("{0} in group {1}", what, group);
  return namespace === "*"
    ? sentence("{0} in all namespaces", where)
    : sentence("{0} in {1}", where, namespaceName(namespace || "public"));
}

export const rightInWords = (action: string): string =>
  action === "r" ? t("read") : action === "w" ? t("write") : t("read and write");

export const inWords = (x: Permission): string =>
  `${rightInWords(x.action)} ${thingInWords(x.resource)}`;
