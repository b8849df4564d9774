/** The nodes draw the conclusions about the cluster. These parts only put them into words. */
import type { ComponentChildren } from "preact";
import { useConnection } from "../../api/live";
import type { AllNodes } from "../../api/node";
import { State } from "../../parts/basics";
import { clock, number, sentence, t } from "../../words/language";

export interface Obstacle {
  code: string;
  text: string;
  count?: number;
  node?: string;
  detail?: string;
}

/** An answer to `node=all`. Without `joined`, there is no verdict. */
export type Joined<Sum, Own = unknown> = AllNodes<Own> & {
  joined?: Sum & { missingNodes: { node: string }[] };
};

/** @param words by code, with {0} for the count, {1} the node, {2} the detail and {3} a time */
export const Obstacles = ({ of, words }: { of: Obstacle[]; words: Record<string, string> }) => (
  <ul class="list obstacles">
    {of.map(({ code, text, count = 0, node = "", detail = "" }, i) => (
      <li key={i}>
        {words[code] ? sentence(words[code], number(count), node, detail, clock(count)) : text}
      </li>
    ))}
  </ul>
);

/** Says why a list may be incomplete. */
export function Gaps({ of }: { of: Joined<unknown> | undefined }) {
  const missing = of?.joined?.missingNodes.map(x => x.node).join(", ");
  if (of && !of.joined) return <p class="warns">{t("This node gives no result.")}</p>;
  return missing ? <p class="warns">{sentence("No response from {0}.", missing)}</p> : null;
}

/** A verdict that people act on. It only holds while the page follows the node. */
export function GoAhead({ children }: { children: ComponentChildren }) {
  const { isLost, paused } = useConnection();
  if (isLost || paused) return <State kind="gone">{t("The current status is unknown.")}</State>;
  return <State kind="works">{children}</State>;
}
