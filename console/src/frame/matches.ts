import { useRef } from "preact/hooks";
import { useLive, type Known } from "../api/live";
import { useSettled } from "../pages/services/hooks";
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
  removed?: boolean;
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
        side: x.services ? plural(x.services, "service") : x.removed ? t("removed") : t("client"),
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

/** Among equally close matches, those of the selected namespace come first. */
function sorted(found: Found[], text: string): Match[] {
  const wanted = text.toLowerCase().replace(/^.*@@/, "");
  const closeness = (x: Found) =>
    Number(nameOf(x) === wanted) + Number(nameOf(x).startsWith(wanted));
  const isHere = (x: Found) => Number(x.namespaceId === namespaceNow());
  return [...found].sort((a, b) => closeness(b) - closeness(a) || isHere(b) - isHere(a)).map(rowOf);
}

/** The last result, with the text that it belongs to. */
export function useMatches(typed: string): Known<Match[]> & { text: string } {
  const text = useSettled(typed, 120);
  const path = text ? "nacre/admin/search" : undefined;
  const { answer, refusal } = useLive<{ found: Found[] }>(path, { text, limit: matchesMax });
  const last = useRef<ReturnType<typeof useMatches>>({ text: "" });
  if (answer || refusal || !text)
    last.current = { text, refusal, answer: answer && sorted(answer.found, text) };
  return last.current;
}
