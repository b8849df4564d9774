/** Answers of the node about services and their instances. */
import type { LeftOut, StateOfSite } from "../../parts/sites";

export type Metadata = Readonly<Record<string, string>>;

export interface Values {
  healthy: boolean;
  enabled: boolean;
  weight: number;
  metadata: Metadata;
}

/** One change by an operator. It stays until its end, or until somebody ends it. */
export interface OverridePart {
  /** There is one `offline` part for each reason. */
  part: "offline" | "online" | "weight" | "metadata";
  weight?: number;
  metadata?: Metadata;
  /** Such as `alice@10.0.0.7`. */
  setBy: string;
  reason: string;
  until: number | null;
  version: string;
}

/** What operators have set for an instance. */
export interface Override {
  enabled: boolean;
  weight: number;
  /** Only the keys that differ from those of the client, or add to them. */
  metadata: Metadata;
  setAt: number;
  parts: OverridePart[];
}

export interface Instance {
  namespaceId: string;
  /** `group@@name` */
  service: string;
  /** `ip:port:cluster` */
  instance: string;
  ephemeral: boolean;
  client: string;
  /** The node that decides whether the client is alive. Empty for a node that runs alone. */
  node: string;
  state: "available" | "offline" | "unhealthy" | "unweighted";
  why: string;
  reported: Values;
  override: Override | null;
  /** Null while callers don't get it. */
  consumers: Values | null;
  /** Only persistent instances have one. */
  version?: string;
}

/** Something that happened to a service. */
export interface Happening {
  at: number;
  namespaceId: string;
  service: string;
  what: string;
  why: string;
  client: string;
  /** `ip:port` */
  instances: string[];
  by: string;
}

/** Either the name of a service in DNS or xDS, or why it has none. */
export interface HostNameState {
  name: string | null;
  problem: string | null;
}

/** Which other sites have a service, and which of them callers get. */
export interface ServiceSites {
  min: string;
  /** `min` as a number of instances. */
  needed: number;
  hidesOwnInstances: boolean;
  keptClusters: string[];
  others: {
    name: string;
    state: StateOfSite;
    used: boolean;
    usable: number;
    leftOut: LeftOut;
    instances: { ip: string; port: number; clusterName: string; weight: number; used: boolean }[];
  }[];
}

export interface ServiceSummary {
  /** Missing if no other site has the service. */
  sites?: ServiceSites;
  /** Null if the protocol is off. */
  dns: HostNameState | null;
  xds: HostNameState | null;
  namespaceId: string;
  service: string;
  protectThreshold: number;
  ephemeral: boolean;
  metadata: Metadata;
}

/** `nacre/admin/why` */
export interface Why {
  instances: Instance[];
  /** Larger than the number of `instances` if there are more than 1,000. */
  found: number;
  services: ServiceSummary[];
  /** The oldest first. */
  history: Happening[];
  missingNodes: { node: string; why: string }[];
}

export interface ServiceRow {
  groupName: string;
  name: string;
  instances: number;
  /** Those of other sites that consumers get. */
  foreignInstances: number;
  unhealthy: number;
  offline: number;
  clusters: number;
  /** So few instances are healthy that callers also get the others. */
  protected: boolean;
  changedAt: number;
}

export interface Totals {
  services: number;
  instances: number;
  unhealthy: number;
  offline: number;
  empty: number;
}

/** `nacre/admin/services` */
export interface ServiceRows {
  totals: Totals;
  found: number;
  services: ServiceRow[];
}

export interface HealthCheck {
  type: string;
  path?: string;
  headers?: string;
  expectedResponseCode?: number;
  user?: string;
  pwd?: string;
  cmd?: string;
}

export interface Cluster {
  clusterName: string;
  healthChecker: HealthCheck;
  healthyCheckPort: number;
  useInstancePortForCheck: boolean;
  metadata: Metadata;
}

/** `v3/admin/ns/service` */
export interface ServiceDetails {
  clusterMap: Record<string, Cluster>;
  metadata: Metadata;
  protectThreshold: number;
  selector: { type: string; expression?: string };
  version: string;
  ephemeral: boolean;
}
