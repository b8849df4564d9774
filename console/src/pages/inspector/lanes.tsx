/** The way of one change as a sequence diagram: a lane for each node, and a row for each step. */
import { classes, NodeLink } from "../../parts/basics";
import { vars } from "../../parts/signs";
import { number, plural, sentence, t } from "../../words/language";
import type { Step, Trace } from "../services/trace";
import { shortName } from "./actor";

export const isRepair = (x: Step): boolean => x.action === "compared" || x.action === "requested";

export const elapsed = (micros: number): string =>
  Math.abs(micros) < 1e6 ? `${number(micros / 1000, 1)} ms` : `${number(micros / 1e6, 2)} s`;

function textOf(x: Step): string {
  const peer = x.peer ?? "";
  switch (x.action) {
    case "started":
      return sentence("client {0}", shortName(x.client ?? ""));
    case "committed":
      return t("committed by a majority");
    case "applied":
      return peer ? sentence("received from {0}", peer) : t("applied");
    case "queued":
      return sentence("queued for {0}", peer);
    case "sent":
      return sentence("sent to {0}", peer);
    case "compared":
      return sentence("verify found it missing on {0}", peer);
    case "requested":
      return sentence("verify on {0} asked for it", peer);
    case "loaded":
      return sentence("{0} of all services from {1}", plural(x.records ?? 0, "record"), peer);
    case "notified":
      return t("push scheduled");
    case "pushed":
      return sentence("pushed to {0}", plural(x.subscribers ?? 0, "subscriber"));
    default:
      return x.action;
  }
}

interface Arrow {
  from: string;
  to: string;
  /** The receiver has no step for it. */
  isOpen?: boolean;
}

/** Each message gets one arrow: where it was sent, or else where it arrived. */
function arrowOf(x: Step, earlier: Step[], later: Step[]): Arrow | undefined {
  if (!x.peer) return undefined;
  const is = (y: Step, action: string, node?: string, peer?: string) =>
    y.action === action && y.node === node && y.peer === peer;
  if (x.action === "sent") {
    const next = later.find(y => is(y, "applied", x.peer, x.node) || is(y, "sent", x.node, x.peer));
    return { from: x.node, to: x.peer, isOpen: next?.action !== "applied" };
  }
  const arrives =
    x.action === "applied"
      ? !earlier.some(y => is(y, "sent", x.peer, x.node))
      : x.action === "loaded" || isRepair(x);
  return arrives ? { from: x.peer, to: x.node } : undefined;
}

function Row({ step: x, arrow, lanes }: { step: Step; arrow: Arrow | undefined; lanes: string[] }) {
  const [from, to] = [lanes.indexOf(arrow?.from ?? ""), lanes.indexOf(arrow?.to ?? "")];
  const notes = [
    x.actor,
    textOf(x),
    arrow?.isOpen && t("no arrival recorded"),
    x.merged && t("with a later change"),
  ];
  return (
    <li data-action={x.action} style={vars({ "--at": lanes.indexOf(x.node) })}>
      <span class="offset faint">
        {x.offsetMicros >= 0 && "+"}
        {elapsed(x.offsetMicros)}
      </span>
      <span class="sr">{x.node}</span>
      <div class="step-event">
        {arrow && (
          <i
            class={classes("arrow", to < from && "back", arrow.isOpen && "open")}
            style={vars({ "--first": Math.min(from, to), "--span": Math.abs(to - from) })}
          />
        )}
        <span class="strong">{x.event}</span>
      </div>
      <div class="step-note soft">
        <span>{notes.filter(Boolean).join(" · ")}</span>
      </div>
    </li>
  );
}

export function Lanes({ steps, nodes }: { steps: Step[]; nodes: Trace["nodes"] }) {
  // A peer may have left the cluster since.
  const lanes = [...new Set([...nodes.map(x => x.node), ...steps.map(x => x.peer ?? x.node)])];
  return (
    <div class="lanes" style={vars({ "--lanes": lanes.length })}>
      <ul aria-label={t("Nodes")}>
        {lanes.map((x, i) => {
          const isUnknown = !nodes[i] || !!nodes[i].unknown;
          return (
            <li key={x} class={isUnknown ? "unknown" : undefined} style={vars({ "--at": i })}>
              <span>
                <NodeLink address={x} /> {isUnknown && t("unknown")}
              </span>
            </li>
          );
        })}
      </ul>
      <ol>
        {steps.map((x, i) => (
          <Row
            key={i}
            step={x}
            lanes={lanes}
            arrow={arrowOf(x, steps.slice(0, i), steps.slice(i + 1))}
          />
        ))}
      </ol>
    </div>
  );
}
