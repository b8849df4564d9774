/** The address of a page: `#/services/orders?ns=production&tab=history`. */
import { useEffect, useState } from "preact/hooks";
import { keep, setting } from "../api/settings";
import { fromNacos } from "./nacos-addresses";

export interface Place {
  page: string;
  /** A service, a configuration or an address. Empty for lists. */
  name: string;
  query: URLSearchParams;
}

export function readPlace(hash: string): Place {
  const [path = "", query] = hash.replace(/^#\/?/, "").split(/\?(.*)/s);
  const [page = "", ...name] = path.split("/");
  let decoded = name.join("/");
  try {
    decoded = decodeURIComponent(decoded);
  } catch {
    // Somebody has typed a %.
  }
  return { page, name: decoded, query: new URLSearchParams(query) };
}

/** The namespace of the page: that of its address, or the last one that was used. */
export function namespaceOf(place: Place): string {
  return place.query.get("ns") ?? (setting("namespace") || "public");
}

let current = readPlace(location.hash);

/** The namespace that is shown now. */
export const namespaceNow = (): string => namespaceOf(current);

/** The address of a page. Pages about one namespace name it, so that links can be shared. */
export function to(
  page: string,
  name = "",
  query: Record<string, string | undefined> = {},
): string {
  const fields = new URLSearchParams();
  for (const [key, value] of Object.entries({ ns: namespaceNow(), ...query }))
    if (value) fields.set(key, value);
  return `#/${page}${name && `/${encodeURIComponent(name)}`}?${fields.toString()}`;
}

/** `orders` for the default group, otherwise `group@@orders`. */
export const grouped = (group: string, name: string): string =>
  group === "DEFAULT_GROUP" || !group ? name : `${group}@@${name}`;

export function ungrouped(name: string): { group: string; name: string } {
  const at = name.indexOf("@@");
  return at < 0
    ? { group: "DEFAULT_GROUP", name }
    : { group: name.slice(0, at) || "DEFAULT_GROUP", name: name.slice(at + 2) };
}

export const toService = (namespace: string, group: string, name: string, tab?: string): string =>
  to("services", grouped(group, name), { ns: namespace, tab });
export const toConfig = (namespace: string, group: string, dataId: string, tab?: string): string =>
  to("configurations", grouped(group, dataId), { ns: namespace, tab });
export const toAddress = (address: string): string => to("address", hostOf(address));

/** The address without its port: `10.0.0.1:80` and `[::1]:80` have one, `::1` has none. */
export function hostOf(address: string): string {
  const found = /^\[(.*)\](:\d+)?$|^([^:]*):\d+$/.exec(address);
  return found ? (found[1] ?? found[3])! : address;
}

export function go(href: string): void {
  location.hash = href;
}

/** Changes the address before the first page is shown, without a new entry in the history. */
export function replacePlace(hash: string): void {
  history.replaceState(null, "", hash);
  current = readPlace(hash);
}

/** Replaces an address of Nacos' console by that of the same page here. */
export function followNacosAddress(): void {
  const { page, query } = readPlace(location.hash);
  const found = fromNacos(page, query);
  if (found)
    replacePlace(to(found.page, found.name && grouped(found.group ?? "", found.name), found.query));
}

/** Changes one field of the address without a new entry in the browser's history. */
export function replaceQuery(fields: Record<string, string | undefined>): void {
  const { page, name, query } = current;
  for (const [key, value] of Object.entries(fields))
    if (value) query.set(key, value);
    else query.delete(key);
  const text = query.toString();
  history.replaceState(
    history.state,
    "",
    `#/${page}${name && `/${encodeURIComponent(name)}`}${text && `?${text}`}`,
  );
  dispatchEvent(new HashChangeEvent("hashchange"));
}

export function usePlace(): Place {
  const [place, set] = useState(current);
  useEffect(() => {
    const f = () => {
      followNacosAddress();
      current = readPlace(location.hash);
      const named = current.query.get("ns");
      if (named) keep("namespace", named);
      set(current);
    };
    addEventListener("hashchange", f);
    return () => removeEventListener("hashchange", f);
  }, []);
  return place;
}
