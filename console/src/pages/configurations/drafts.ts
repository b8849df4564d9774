/** Unfinished texts of configurations. They stay while the user looks at other pages. */
import { useEffect, useState } from "preact/hooks";
import { readUnsaved, writeUnsaved } from "../../api/unsaved";
import type { Target } from "./changes";
import { detailsOf, fullName, type ConfigKey, type Details, type Version } from "./model";

export interface Content {
  text: string;
  details: Details;
}

export interface Draft extends Content {
  /** What it started from. Undefined if this is not known. */
  base?: Content | undefined;
  /** Where it belongs, if it is new. */
  name?: Pick<ConfigKey, "group" | "dataId">;
  /** What the user had entered in the dialog when it became a merge. */
  entered?: { audience: Target; message: string };
}

const watchers = new Set<() => void>();

const nameOf = (key: ConfigKey): string => `${key.namespace}/${fullName(key)}`;

export const readDraft = (key: ConfigKey) => readUnsaved(nameOf(key)) as Draft | undefined;

export function writeDraft(key: ConfigKey, draft: Draft | undefined): void {
  writeUnsaved(nameOf(key), draft);
  for (const f of watchers) f();
}

/** Draws a component again when a draft changes. */
export function useDrafts(): void {
  const [, redraw] = useState(0);
  useEffect(() => {
    const f = () => redraw(n => n + 1);
    watchers.add(f);
    return () => void watchers.delete(f);
  }, []);
}

export const contentOf = (version: Version | undefined, type = "text"): Content => ({
  text: version?.content ?? "",
  details: version ? detailsOf(version) : { type, desc: "", configTags: "", appName: "" },
});

const isSame = (a: Content, b: Content): boolean =>
  a.text === b.text && JSON.stringify(a.details) === JSON.stringify(b.details);

/** Whether publishing the draft would replace changes that it doesn't contain. */
export const isOutdated = ({ base }: Draft, version: Version | undefined): boolean =>
  !!version && !(base && isSame(base, contentOf(version)));

export interface Editing {
  /** The draft, or else the published version. */
  current: Draft;
  isDraft: boolean;
  change: (x: Partial<Content>) => void;
}

export function useDraft(key: ConfigKey, version: Version | undefined, type?: string): Editing {
  useDrafts();
  const published = contentOf(version, type);
  const untouched = { ...published, base: published };
  const stored = readDraft(key);
  // Somebody may have published the same text.
  const isObsolete = !!stored && isSame(stored, published);
  useEffect(() => {
    if (isObsolete) writeDraft(key, undefined);
  }, [isObsolete]);
  return {
    current: stored && !isObsolete ? stored : untouched,
    isDraft: !!stored && !isObsolete,
    change: x => {
      const next = { ...(readDraft(key) ?? untouched), ...x };
      writeDraft(key, isSame(next, published) ? undefined : next);
    },
  };
}
