/** The first section of the reference. Its calls also stay in their topics, where links expect them. */
import type { Description } from "./description";
import type { Collection, IsShown, Viewer } from "./plugins";

const title = "Start here";

/** The tour of docs/applications/tour.md, in its order. A browser test compares them. */
const operationIds = [
  "loginV3",
  "registerInstanceClientV3",
  "listInstancesClientV3",
  "deregisterInstanceClientV3",
  "publishConfigV3",
  "getConfigClientV3",
  "listenToConfigsV1",
];

export function addTour({ paths, tags }: Description): void {
  const calls = Object.values(paths)
    .flatMap(x => Object.values(x))
    .filter(x => operationIds.includes(x.operationId));
  // The console port lacks the calls for clients.
  if (calls.length < operationIds.length) return;
  tags.unshift({ name: title, description: "What most programs need. All calls follow by topic." });
  for (const x of calls) x.tags.push(title);
}

const placeOf = (call: Collection) =>
  operationIds.indexOf(call.getIn(["operation", "operationId"]) ?? "");

/** The section starts open. A search omits it, so that each call is found once. */
export const tour = {
  statePlugins: {
    spec: {
      wrapSelectors: {
        taggedOperations: (original: () => Collection, viewer: Viewer) => () =>
          viewer.layoutSelectors.currentFilter()
            ? original().delete(title)
            : original().map((x, topic) =>
                topic === title ? x.set("operations", x.get("operations").sortBy(placeOf)) : x,
              ),
      },
    },
    layout: {
      wrapSelectors: {
        isShown: (original: IsShown) => (_state: unknown, key: string[], byDefault: unknown) =>
          original(key, (key[0] === "operations-tag" && key[1] === title) || byDefault),
      },
    },
  },
};
