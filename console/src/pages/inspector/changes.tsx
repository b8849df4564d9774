/** How the recent changes of a service went through the actors of all nodes. */
import { useState } from "preact/hooks";
import { Button, Tag, When } from "../../parts/basics";
import { Waiting } from "../../parts/waiting";
import styles from "../../styles/trace.lazy.css";
import { exactTime, phrase, plural, sentence, t } from "../../words/language";
import { Delivery } from "../services/delivery";
import { wordOf } from "../services/events";
import type { ServiceId } from "../services/names";
import { useTrace, type Change, type Trace } from "../services/trace";
import { elapsed, isRepair, Lanes } from "./lanes";
import { WithFiles } from "./with-files";

const [few, many] = [10, 200];

function titleOf({ what }: Change): string {
  if (what === "snapshot loaded") return t("snapshot loaded");
  return what === "unchanged" ? t("no instance changed") : wordOf(what);
}

function OneChange({
  of: x,
  trace: { nodes, completeSince },
  isNewest,
}: {
  of: Change;
  trace: Trace;
  isNewest: boolean;
}) {
  const [isOpen, open] = useState(isNewest);
  const more = (x.instances ?? 1) - 1;
  const has = (action: string) => x.steps.some(y => y.action === action);
  return (
    <details class="trace" open={isOpen} onToggle={e => open(e.currentTarget.open)}>
      <summary>
        <span>
          {x.instance && <code>{x.instance}</code>}{" "}
          {more > 0 && phrase("and {0}", plural(more, "other address", "other addresses"))}{" "}
          <span class="strong">{titleOf(x)}</span>
          {x.reason && x.reason !== "request" && <span class="soft">: {t(x.reason)}</span>}
        </span>{" "}
        {has("committed") ? (
          <Tag kind="person">Raft</Tag>
        ) : (
          x.steps.some(y => y.peer) && <Tag kind="works">Distro</Tag>
        )}{" "}
        {x.steps.some(isRepair) && <Tag kind="warns">{t("repair by verify")}</Tag>}{" "}
        {x.atMicros / 1000 < completeSince && <Tag>{t("steps may be missing")}</Tag>}{" "}
        <span class="faint nowrap">
          <When at={x.atMicros / 1000} />
          {x.steps.length > 1 &&
            ` · ${sentence("last step after {0}", elapsed(Math.max(...x.steps.map(y => y.offsetMicros))))}`}
        </span>
      </summary>
      {isOpen && <Lanes steps={x.steps} nodes={nodes} />}
    </details>
  );
}

function Changes({ service }: { service: ServiceId }) {
  const [limit, setLimit] = useState(few);
  const known = useTrace(service, limit);
  if (!known.answer) return <Waiting of={known} />;
  const { changes, nodes, completeSince } = known.answer;
  return (
    <section class="stack" aria-label={t("Trace")}>
      <Delivery of={known.answer} />
      {changes.length === 0 && <p>{t("No recent changes.|trace")}</p>}
      {[...changes].reverse().map((x, i) => (
        <OneChange
          key={`${x.atMicros} ${x.what} ${x.instance ?? ""}`}
          of={x}
          trace={known.answer!}
          isNewest={i === 0}
        />
      ))}
      {limit === few && changes.length === few && (
        <Button kind="tiny" onClick={() => setLimit(many)}>
          {t("Show earlier changes")}
        </Button>
      )}
      <p class="faint small">
        {sentence("The trace is complete since {0}.", exactTime(completeSince))}{" "}
        {nodes.length > 1 && t("Steps are in causal order. Each node uses its own clock.")}
      </p>
    </section>
  );
}

export const TracePart = ({ service }: { service: ServiceId }) => (
  <WithFiles styles={styles}>
    <Changes service={service} />
  </WithFiles>
);
