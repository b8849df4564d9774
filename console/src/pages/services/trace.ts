/** The recent changes of a service on all nodes, and who has received them. */
import { useLive } from "../../api/live";
import { fullName, type ServiceId } from "./names";

export interface Step {
  node: string;
  /** Since the first step. Negative if the clocks of the nodes differ. */
  offsetMicros: number;
  actor: string;
  /** Nacos' name of the step. */
  event: string;
  action: string;
  client?: string;
  peer?: string;
  subscribers?: number;
  records?: number;
  /** A step of a later change, which carried this one too. */
  merged?: boolean;
}

export interface Change {
  atMicros: number;
  what: string;
  reason?: string;
  instance?: string;
  instances?: number;
  /** In causal order. */
  steps: Step[];
}

interface Subscriber {
  node: string;
  client: string;
  address: string;
  app: string;
  current: boolean;
  lateMs?: number;
}

export interface Trace {
  completeSince: number;
  /** `unknown` says why a node's part is missing. */
  nodes: { node: string; unknown?: string }[];
  /** Oldest first. */
  changes: Change[];
  subscriberCount: number;
  /** Late ones first. Very long lists are cut. */
  subscribers: Subscriber[];
}

/** @param limit number of changes */
export const useTrace = (service: ServiceId, limit: number) =>
  useLive<Trace>(`nacre/admin/services/${encodeURIComponent(fullName(service))}/trace`, {
    namespaceId: service.namespace,
    joined: true,
    limit,
  });
