/** What the node says about reviews and drafts. */
import { useLive } from "../../api/live";
import { useMe } from "../../api/me";
import { to } from "../../frame/place";
import type { ConfigKey } from "../configurations/model";
import type { Check } from "../configurations/syntax";

export const reviewPath = "nacre/admin/review";

/** The settings of a namespace that requires a review. */
export interface Policy {
  namespaceId: string;
  exemptUsers: string[];
  exemptGroups: string[];
}

export interface Policies {
  namespaces: Policy[];
}

/** A row of `nacre/admin/drafts` */
export interface DraftRow {
  id: number;
  state: "pending" | "scheduled" | "published" | "rejected" | "withdrawn" | "failed";
  namespaceId: string;
  groupName: string;
  dataId: string;
  action: "publish" | "remove";
  /** Empty for the version that all clients see. */
  gray: string;
  author: string;
  /** Whether the user is the author, even under another name. */
  own: boolean;
  message: string;
  submittedAt: number;
  changedAt: number;
  /** The configuration has changed since, so the draft can't be published. */
  outdated: boolean;
  publishAt: number | null;
  approvedBy: string | null;
  closedBy: string | null;
  reason: string | null;
}

export interface Drafts {
  drafts: DraftRow[];
}

export interface ComparedVersion {
  content: string;
  clients: string;
  encryptedDataKey: string;
  details: Record<string, string | undefined>;
}

/** `nacre/admin/drafts/comparison` */
export interface ComparedDraft extends DraftRow {
  digest: string;
  /** Like `outdated`, but also for a closed draft. */
  baseChanged: boolean;
  current: ComparedVersion | null;
  /** The version for all clients, if `current` is a gray one. */
  formal?: ComparedVersion;
  /** Null for a removal, and once it is published. */
  proposed: ComparedVersion | null;
  /** Null for a removal, and once it is closed. */
  check: Check | null;
}

export const isOpen = (x: DraftRow): boolean => x.state === "pending" || x.state === "scheduled";

export const awaitsApproval = (x: DraftRow): boolean => x.state === "pending" && !x.outdated;

export const keyOfDraft = (x: DraftRow): ConfigKey => ({
  namespace: x.namespaceId,
  group: x.groupName,
  dataId: x.dataId,
});

export const toDraft = (x: DraftRow): string => to("drafts", String(x.id), { ns: x.namespaceId });

/** Whether the user needs a draft to change one of these. Undefined until the node has answered. */
export function useNeedsReview(keys: ConfigKey[]): boolean | undefined {
  const { user } = useMe();
  const { answer, refusal } = useLive<Policies>(reviewPath);
  // The node refuses a direct change anyway, if it has to.
  if (!answer) return refusal && false;
  return keys.some(key =>
    answer.namespaces.some(
      x =>
        x.namespaceId === key.namespace &&
        !x.exemptGroups.includes(key.group) &&
        !x.exemptUsers.includes(user ?? ""),
    ),
  );
}
