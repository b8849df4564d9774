/** Prompts, skills and AgentSpecs, which have one life cycle. */
import { getValue, type Fields } from "../../api/node";
import { changeSeen } from "../../api/unchanged";
import { to } from "../../frame/place";
import { t } from "../../words/language";

export const resourceKinds = {
  prompt: { path: "prompt", parameter: "promptKey", mainFile: "", title: () => t("Prompts") },
  skill: {
    path: "skills",
    parameter: "skillName",
    mainFile: "SKILL.md",
    title: () => t("Skills|registry"),
  },
  agentspec: {
    path: "agentspecs",
    parameter: "agentSpecName",
    mainFile: "manifest.json",
    title: () => t("AgentSpecs"),
  },
};

export type ResourceKind = keyof typeof resourceKinds;

export const isResourceKind = (x: string): x is ResourceKind => Object.hasOwn(resourceKinds, x);

export interface ResourceName {
  kind: ResourceKind;
  namespace: string;
  name: string;
}

/** @param call such as `/list` */
export const callOf = (kind: ResourceKind, call: string): string =>
  `v3/console/ai/${resourceKinds[kind].path}${call}`;

export const detailsCallOf = (kind: ResourceKind): string =>
  callOf(kind, kind === "prompt" ? "/governance" : "");

export const fieldsOf = (x: ResourceName, more: Fields = {}): Fields => ({
  namespaceId: x.namespace,
  [resourceKinds[x.kind].parameter]: x.name,
  ...more,
});

export const toResource = (x: ResourceName, query: Record<string, string> = {}): string =>
  to("ai", x.name, { ns: x.namespace, kind: x.kind, ...query });

// --- reading ---

export const latestLabel = "latest";

export interface Version {
  version: string;
  status: "draft" | "online" | "offline";
  author: string;
  approvedBy: string | undefined;
  message: string;
  changedAt: number;
}

/** A change that waits until a second user asks for it too. */
export interface OpenRequest {
  /** `delete it`, `enable it` or `put VERSION online` */
  what: string;
  by: string;
  until: number;
}

export interface Resource {
  name: string;
  description: string;
  isEnabled: boolean;
  /** The version that clients get by default. */
  latest: string | undefined;
  draft: string | undefined;
  /** Has `latest` too. */
  labels: Map<string, string>;
  /** The newest one first. Empty in lists. */
  versions: Version[];
  request: OpenRequest | undefined;
}

type VersionAnswer = Pick<Version, "version" | "status"> & {
  commitMsg: string | null;
  approvedBy?: string;
} & ({ srcUser: string; gmtModified: number } | { author: string; updateTime: number });

/** An item of a list, or the details. Prompts have other names for the same things. */
export type ResourceAnswer = {
  description: string | null;
  enable: boolean;
  editingVersion: string | null;
  labels: Record<string, string>;
  request?: OpenRequest;
} & (
  | { promptKey: string; versionDetails?: VersionAnswer[] }
  | { name: string; versions?: VersionAnswer[] }
);

function versionOf(x: VersionAnswer): Version {
  const [author, changedAt] =
    "srcUser" in x ? [x.srcUser, x.gmtModified] : [x.author, x.updateTime];
  const { version, status, approvedBy } = x;
  return { version, status, message: x.commitMsg ?? "", author, approvedBy, changedAt };
}

export function resourceOf(x: ResourceAnswer): Resource {
  const [name, versions = []] =
    "promptKey" in x ? [x.promptKey, x.versionDetails] : [x.name, x.versions];
  return {
    name,
    description: x.description ?? "",
    isEnabled: x.enable,
    latest: x.labels[latestLabel],
    draft: x.editingVersion ?? undefined,
    labels: new Map(Object.entries(x.labels)),
    versions: versions.map(versionOf),
    request: x.request,
  };
}

export const readResource = async (x: ResourceName): Promise<Resource> =>
  resourceOf(await getValue(detailsCallOf(x.kind), fieldsOf(x)));

// --- labels ---

/** Takes `bad` offline, and gives its labels to `good`. Fails if `bad` is no longer the latest. */
export async function rollBack(x: ResourceName, bad: string, good: string): Promise<void> {
  const fields = fieldsOf(x, { version: bad, replacement: good });
  await changeSeen("POST", callOf(x.kind, "/offline"), fields, { name: x.name, versions: [bad] });
}

/**
 * Fails if the label no longer points to `from`.
 * @param version undefined removes the label
 */
export async function moveLabel(
  x: ResourceName,
  label: string,
  from: string | undefined,
  version: string | undefined,
): Promise<void> {
  const seen = { name: x.name, versions: [from] };
  await (label === latestLabel
    ? changeSeen("POST", callOf(x.kind, "/publish"), fieldsOf(x, { version }), seen)
    : changeSeen(
        version ? "PUT" : "DELETE",
        callOf(x.kind, "/label"),
        fieldsOf(x, { label, version }),
        seen,
      ));
}
