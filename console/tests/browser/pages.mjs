/** All pages, with a namespace in which each of them has something to show. */
import { plan } from "./kit.mjs";
import {
  agent,
  awkwardConfigs,
  database,
  dubbo,
  finance,
  gateway,
  limit,
  limitLine,
  onlyInStaging,
  orders,
  production,
  prompt,
  skill,
  staging,
  uncreated,
} from "./sample.mjs";

const isCluster = plan.nodes.length > 1;
const [instance] = orders.instances;

/**
 * `place` is the address below `#/`. `content` selects something that is only there when the node
 * has answered, in any language.
 */
export const pagesOf = namespace => {
  const here = `ns=${namespace}`;
  return [
    { name: "find", place: "", content: ".events a" },
    { name: "services", place: `services?${here}`, content: `text=${orders.name}` },
    {
      name: "service",
      place: `services/${orders.name}?${here}`,
      content: `text=${instance.address}`,
    },
    {
      name: "service-history",
      place: `services/${orders.name}?${here}&tab=history`,
      content: ".events li",
    },
    {
      name: "service-trace",
      place: `services/${orders.name}?${here}&tab=trace`,
      content: "section.stack > p.faint",
    },
    {
      name: "service-subscribers",
      place: `services/${orders.name}?${here}&tab=subscribers`,
      content: "section.stack :is(p, table)",
    },
    {
      name: "service-nodes",
      place: `services/${orders.name}?${here}&tab=nodes`,
      content: isCluster ? "section table" : ".tabs + p",
    },
    {
      name: "service-settings",
      place: `services/${database.name}?${here}&tab=settings`,
      content: "text=TCP",
    },
    { name: "service-missing", place: `services/nothing?${here}`, content: ".blank" },
    { name: "configurations", place: `configurations?${here}`, content: `text=${gateway}` },
    {
      name: "configuration",
      place: `configurations/${gateway}?${here}`,
      content: `.cm-content >> text=${limitLine(limit.production)}`,
    },
    {
      name: "configuration-clients",
      place: `configurations/${gateway}?${here}&tab=clients`,
      content: ".airy, .tabs ~ p, .stack + section p",
    },
    {
      name: "configuration-gray",
      place: `configurations/${gateway}?${here}&tab=gray`,
      content: "section.stack p",
    },
    {
      name: "configuration-history",
      place: `configurations/${gateway}?${here}&tab=history`,
      content: ".cm-content",
    },
    { name: "configuration-new", place: `configurations/~new?${here}`, content: ".cm-content" },
    { name: "configuration-missing", place: `configurations/nothing?${here}`, content: ".blank" },
    {
      name: "compare",
      place: `compare?ns=${production.id}&to=${staging.id}`,
      content: `text=${onlyInStaging.dataId}`,
    },
    {
      name: "compare-keys",
      place: `compare?ns=${production.id}&to=${staging.id}&config=${gateway}`,
      content: `text=${limit.key}`,
    },
    { name: "drafts", place: `drafts?${here}`, content: ".answer" },
    { name: "ai", place: `ai?${here}`, content: `text=${agent}` },
    { name: "prompt", place: `ai/${prompt}?${here}&kind=prompt`, content: "pre" },
    { name: "skill", place: `ai/${skill}?${here}&kind=skill`, content: ".files pre" },
    {
      name: "skill-versions",
      place: `ai/${skill}?${here}&kind=skill&tab=versions`,
      content: "table time",
    },
    {
      name: "skill-labels",
      place: `ai/${skill}?${here}&kind=skill&tab=labels`,
      content: "section table",
    },
    { name: "skill-missing", place: `ai/nothing?${here}&kind=skill`, content: ".blank" },
    {
      name: "address",
      place: `address/${instance.ip}?${here}`,
      content: `table >> text=${orders.name}`,
    },
    { name: "address-unknown", place: `address/10.99.99.99?${here}`, content: ".answer" },
    { name: "namespaces", place: "namespaces", content: `table >> text=${production.name}` },
    { name: "cluster", place: "cluster", content: ".figures" },
    { name: "node", place: "node", content: ".charts" },
    { name: "actors", place: "actors", content: ".actors li li" },
    { name: "actors-list", place: "actors?tab=list", content: "table" },
    { name: "actors-messages", place: "actors?tab=messages", content: "table" },
    { name: "users", place: "users", content: ".answer" },
    { name: "search", place: "search/order", content: "table" },
    { name: "missing", place: "nonsense", content: ".blank" },
  ];
};

/** Pages with long names and awkward contents, in namespaces whose id is a UUID. */
const awkwardPages = [
  {
    name: "compare-dubbo",
    place: `compare?ns=${production.id}&to=${finance.id}`,
    content: `text=${awkwardConfigs["long-name"].dataId}`,
  },
  {
    name: "service-dubbo",
    place: `services/${dubbo.name}?ns=${production.id}`,
    content: `text=${dubbo.instances[0].address}`,
  },
  {
    name: "services-uncreated",
    place: `services?ns=${uncreated.id}`,
    content: `text=${orders.name}`,
  },
  ...Object.entries(awkwardConfigs).map(([kind, x]) => ({
    name: `configuration-${kind}`,
    place: `configurations/${x.group}@@${x.dataId}?ns=${production.id}`,
    content: `.cm-content >> text=${x.start}`,
  })),
];

/** Pages that only administrators can use. */
const pagesForAdmins = [
  { name: "clients", place: "clients", content: ".columns" },
  { name: "bridges", place: "bridges", content: ".answer" },
  { name: "sites", place: "sites", content: ".answer" },
  { name: "audit", place: "audit", content: "table" },
];

/** Pages that need a login, also if everything else works without one. */
const pagesForUsers = [
  { name: "users-table", place: "users", content: "table" },
  { name: "drafts-table", place: `drafts?ns=${finance.id}`, content: "table" },
  { name: "draft", place: `drafts/1?ns=${finance.id}`, content: ".cm-content" },
  { name: "roles", place: "users?tab=roles", content: "table" },
  { name: "callers", place: "users?tab=callers", content: "section.stack" },
];

/** What an administrator can open. */
export const allPages = [
  ...pagesOf(production.id),
  ...awkwardPages,
  ...pagesForAdmins,
  ...(plan.admin ? pagesForUsers : []),
];
