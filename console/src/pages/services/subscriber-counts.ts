import { completeAnswersOf, type AllNodes } from "../../api/node";

/** `nacre/admin/services/subscribers`: a number for each service, or null without a permission */
export type SubscriberCounts = AllNodes<{ subscribers: (number | null)[] }>;

/** The subscribers of the service at `index` on all nodes. Unknown if a node has no number. */
export function subscriberCount(all: SubscriberCounts | undefined, index = 0): number | undefined {
  const counts = completeAnswersOf(all)?.map(x => x.subscribers[index]);
  return counts?.every(x => typeof x === "number") ? counts.reduce((a, b) => a + b, 0) : undefined;
}
