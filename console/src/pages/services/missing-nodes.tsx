import { NodeLink } from "../../parts/basics";
import { phrase } from "../../words/language";
import { joined } from "./joined";

/** Says whose answers a list of the whole cluster lacks. */
export const MissingNodes = ({ nodes }: { nodes: string[] }) =>
  nodes.length > 0 ? (
    <p class="warns">
      {phrase(
        "{0} did not respond, so this list may be incomplete.",
        joined(nodes.map(x => <NodeLink key={x} address={x} />)),
      )}
    </p>
  ) : null;
