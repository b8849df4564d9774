/** All pages, with a namespace in which each of them has something to show. */
import { plan } from "./kit.mjs";

const isCluster = plan.nodes.length > 1;

/**
 * `place` is the address below `#/`. `content` selects something that is only there when the node
 * has answered, in any language.
 */
export const pagesOf = namespace => {
  const here = `ns=${namespace}`;
  return [
    { name: "find", place: "", content: ".events a" },
    { name: "services", place: `services?${here}`, content: "text=orders" },
    { name: "service", place: `services/orders?${here}`, content: "text=10.20.3.1:8080" },
    {
      name: "service-history",
      place: `services/orders?${here}&tab=history`,
      content: ".events li",
    },
    {
      name: "service-subscribers",
      place: `services/orders?${here}&tab=subscribers`,
      content: "section.stack :is(p, table)",
    },
    {
      name: "service-nodes",
      place: `services/orders?${here}&tab=nodes`,
      content: isCluster ? "section table" : ".tabs + p",
    },
    { name: "service-settings", place: `services/db?${here}&tab=settings`, content: "text=TCP" },
    { name: "service-missing", place: `services/nothing?${here}`, content: ".blank" },
    { name: "configurations", place: `configurations?${here}`, content: "text=gateway.yaml" },
    {
      name: "configuration",
      place: `configurations/gateway.yaml?${here}`,
      content: ".cm-content >> text=anonymous",
    },
    {
      name: "configuration-clients",
      place: `configurations/gateway.yaml?${here}&tab=clients`,
      content: ".airy, .tabs ~ p, .stack + section p",
    },
    {
      name: "configuration-gray",
      place: `configurations/gateway.yaml?${here}&tab=gray`,
      content: "section.stack p",
    },
    {
      name: "configuration-history",
      place: `configurations/gateway.yaml?${here}&tab=history`,
      content: ".cm-content",
    },
    { name: "configuration-new", place: `configurations/~new?${here}`, content: ".cm-content" },
    { name: "configuration-missing", place: `configurations/nothing?${here}`, content: ".blank" },
    {
      name: "compare",
      place: "compare?ns=production&to=staging",
      content: "text=only-here.properties",
    },
    {
      name: "compare-keys",
      place: "compare?ns=production&to=staging&config=gateway.yaml",
      content: "text=limits.anonymous",
    },
    { name: "drafts", place: `drafts?${here}`, content: ".answer" },
    { name: "ai", place: `ai?${here}`, content: "text=travel agent" },
    { name: "address", place: `address/10.20.3.1?${here}`, content: "table >> text=orders" },
    { name: "address-unknown", place: `address/10.99.99.99?${here}`, content: ".answer" },
    { name: "namespaces", place: "namespaces", content: "table >> text=production" },
    { name: "cluster", place: "cluster", content: ".figures" },
    { name: "node", place: "node", content: ".charts" },
    { name: "actors", place: "actors", content: ".actors li li" },
    { name: "users", place: "users", content: ".answer" },
    { name: "missing", place: "nonsense", content: ".blank" },
  ];
};

/** Pages that only administrators can use. */
export const pagesForAdmins = [
  { name: "clients", place: "clients", content: ".columns" },
  { name: "bridges", place: "bridges", content: ".answer" },
  { name: "audit", place: "audit", content: "table" },
];

/** Pages that need a login, also if everything else works without one. */
export const pagesForUsers = [
  { name: "users-table", place: "users", content: "table" },
  { name: "drafts-table", place: "drafts?ns=vault", content: "table" },
  { name: "draft", place: "drafts/1?ns=vault", content: ".cm-content" },
  { name: "roles", place: "users?tab=roles", content: "table" },
];
