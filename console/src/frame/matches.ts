import { useState, useEffect } from "preact/hooks";
import type { Known } from "../api/live";
import { get, Refusal } from "../api/node";
import { namespaceName } from "../parts/namespace";
import { plural, t } from "../words/language";
import { namespaceNow, to, toAddress, toConfig, toService } from "./place";

/** What a search finds in all namespaces, the best matches first. */
interface Found {
  kind: "service" | "configuration" | "address" | "namespace";
  namespaceId?: string;
  groupName?: string;
  name?: string;
  dataId?: string;
  address?: string;
  instances?: number;
  services?: number;
}

export interface Match {
  kind: string;
  name: string;
  side: string;
  href: string;
}

function rowOf(x: Found): Match {
  const ns = x.namespaceId ?? "public";
  const group = x.groupName ?? "DEFAULT_GROUP";
  switch (x.kind) {
    case "service":
      return {
        kind: t("Service"),
        name: x.name!,
        side: `${plural(x.instances ?? 0, "instance")}, ${namespaceName(ns)}`,
        href: toService(ns, group, x.name!),
      };
    case "configuration":
      return {
        kind: t("Configuration"),
        name: x.dataId!,
        side: namespaceName(ns),
        href: toConfig(ns, group, x.dataId!),
      };
    case "address":
      return {
        kind: t("Address"),
        name: x.address!,
        side: x.services ? plural(x.services, "service") : t("client"),
        href: toAddress(x.address!),
      };
    case "namespace":
      return { kind: t("Namespace"), name: x.name!, side: "", href: to("services", "", { ns }) };
  }
}

export const isAddress = (text: string) => /^[\d.]{4,}$|^[\da-f:]*:[\da-f:]+$/i.test(text);

/** The node returns at most this many. */
export const matchesMax = 100;

const nameOf = (x: Found): string => (x.name ?? x.dataId ?? x.address ?? "").toLowerCase();

async function findMatches(text: string, stop: AbortSignal): Promise<Match[]> {
  const { found } = await get<{ found: Found[] }>(
    "nacre/admin/search",
    { text, limit: matchesMax },
    stop,
  );
  const wanted = text.toLowerCase();
  const closeness = (x: Found) =>
    Number(nameOf(x) === wanted) + Number(nameOf(x).startsWith(wanted));
  const isHere = (x: Found) => Number(x.namespaceId === namespaceNow());
  // The rest of the order is the node's: services come before configurations.
  return found.sort((a, b) => closeness(b) - closeness(a) || isHere(b) - isHere(a)).map(rowOf);
}

/** The last result, with the text that it belongs to. */
export function useMatches(text: string): Known<Match[]> & { text: string } {
  const [found, set] = useState<Known<Match[]> & { text: string }>({ text: "" });
  useEffect(() => {
    if (!text) return set({ text });
    const stop = new AbortController();
    // Wait for the next letter before asking the node.
    const timer = setTimeout(() => {
      findMatches(text, stop.signal).then(
        answer => set({ text, answer }),
        (refusal: unknown) => refusal instanceof Refusal && set({ text, refusal }),
      );
    }, 120);
    return () => {
      clearTimeout(timer);
      stop.abort();
    };
  }, [text]);
  return found;
}
