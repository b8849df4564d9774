/** Names of the sample data that the nodes contain: see tests/system/console/names.py. */
import { plan } from "./kit.mjs";

export const {
  strange,
  gateway,
  notes,
  limit,
  onlyInStaging,
  awkwardConfigs,
  drafts,
  agent,
  prompt,
  skill,
  agentSpec,
  markup,
  users,
} = plan.sample;
export const { production, staging, finance, uncreated } = plan.sample.namespaces;
export const { orders, payments, database, empty, dubbo } = plan.sample.services;
export const strangeService = plan.sample.services.strange;

/** The line of `gateway` that has this value for the limit. */
export const limitLine = value => `${limit.key.split(".").at(-1)}: ${value}`;
