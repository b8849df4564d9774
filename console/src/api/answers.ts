/** Answers that several pages read. */

export interface Problem {
  name: string;
  severity: "error" | "warning";
  node: string;
  what: string;
  remedy: string;
}

export interface Member {
  address: string;
  state: "UP" | "SUSPICIOUS" | "DOWN" | "DRAINED";
  leader: boolean;
  version: string;
  commit: string;
  /** Absent for the node that answers. */
  connected?: boolean;
  lagMs?: number;
  differingForMs?: number;
}

/** `nacre/admin/status` */
export interface Status {
  healthy: boolean;
  ready: boolean;
  self: string;
  mode: "cluster" | "standalone";
  version: string;
  commit: string;
  problems: Problem[];
  leader: string;
  members: Member[];
  services: number;
  instances: number;
  unhealthyPersistentInstances: number;
  grpcConnections: number;
  httpConnections: number;
  disk: { fails: boolean; freeBytes?: number; totalBytes?: number };
}

export interface NamespaceRow {
  namespaceId: string;
  name: string;
  description: string;
  services: number;
  configurations: number;
  /** The open ones. */
  drafts: number;
  version: string;
}

/** `nacre/admin/namespaces` */
export interface Namespaces {
  namespaces: NamespaceRow[];
}

export const statusPath = "nacre/admin/status";

/** The open drafts of all namespaces. */
export const draftsPath = "nacre/admin/drafts";

/** The open rollouts of all namespaces. */
export const rolloutsPath = "nacre/admin/rollouts";

/** The name of the gray version that a rollout is. */
export const rolloutName = "(rollout)";
