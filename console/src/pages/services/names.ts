/** Names of services and instances, in the forms that calls and people need. */
import { t } from "../../words/language";
import type { Instance } from "./answers";

export interface ServiceId {
  namespace: string;
  group: string;
  name: string;
}

/** `group@@name` */
export const fullName = (x: ServiceId): string => `${x.group}@@${x.name}`;

export function serviceOf(x: { namespaceId: string; service: string }): ServiceId {
  const at = x.service.indexOf("@@");
  return {
    namespace: x.namespaceId,
    group: x.service.slice(0, at),
    name: x.service.slice(at + 2),
  };
}

/** The parameters by which Nacos' calls find a service. */
export const fieldsOf = (x: ServiceId) => ({
  namespaceId: x.namespace,
  groupName: x.group,
  serviceName: x.name,
});

/** Splits `ip:port:cluster`. IPv6 addresses contain colons as well. */
export function partsOf(instance: string) {
  const [, ip = instance, port = "", cluster = ""] = /^(.*):(\d+):([^:]*)$/s.exec(instance) ?? [];
  return { ip, port, cluster, address: port ? `${ip}:${port}` : ip };
}

/** `ip:port` of an instance. */
export const addressOf = (x: Instance): string => partsOf(x.instance).address;

/** `ip` of `ip:port` */
export const ipOf = (address: string): string => address.replace(/:\d+$/, "");

export const keyOf = (x: Instance): string =>
  `${x.namespaceId}@@${x.service}@@${x.instance}@@${x.client}`;

/** `alice` of `alice@10.0.0.7`. Without a login, only the address is known. */
export function personOf(by: string): string {
  const at = by.lastIndexOf("@");
  return (at > 0 ? by.slice(0, at) : by) || t("unknown");
}

/** What clients send if they don't know their application. */
export const known = (text: string) => (text && text !== "unknown" && text !== "-" ? text : "–");
