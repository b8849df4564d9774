/** Do all subscribers have the current list? Names those that don't. */
import { AddressLink, NodeLink, State } from "../../parts/basics";
import { Table } from "../../parts/table";
import { byCount, duration, number, phrase, sentence, t } from "../../words/language";
import { known } from "./names";
import type { Trace } from "./trace";

const shownMax = 20;

export function Delivery({ of: { nodes, subscribers, subscriberCount: all } }: { of: Trace }) {
  const late = subscribers.filter(x => !x.current);
  const unknown = nodes.filter(x => x.unknown);
  // If a cut list has only late ones, the rest may be late as well.
  const current = late.length === subscribers.length ? 0 : all - late.length;
  return (
    <>
      {all > 0 && (
        <p>
          <State kind={late.length + unknown.length > 0 ? "warns" : "works"}>
            {sentence(
              byCount(
                all,
                "{0} of {1} subscriber has confirmed the current list.",
                "{0} of {1} subscribers have confirmed the current list.",
              ),
              number(current),
              number(all),
            )}
          </State>
        </p>
      )}
      {unknown.map(x => (
        <p key={x.node} class="warns">
          {phrase(
            "The state of {0} and its subscribers is unknown: {1}.",
            <NodeLink address={x.node} />,
            t(x.unknown!),
          )}
        </p>
      ))}
      {late.length > 0 && (
        <Table
          label={t("Late subscribers")}
          rows={late.slice(0, shownMax)}
          keyOf={x => `${x.node} ${x.client}`}
          columns={[
            { title: t("Late subscribers"), cell: x => <AddressLink address={x.address} /> },
            { title: t("Application"), cell: x => known(x.app) },
            { title: t("Node"), cell: x => <NodeLink address={x.node} /> },
            {
              title: t("Status"),
              phone: "side",
              // The node's times are precise to a second.
              cell: x => (
                <span class="warns strong">
                  {sentence("late for {0}", duration(Math.max(1000, x.lateMs ?? 0)))}
                </span>
              ),
            },
          ]}
        />
      )}
      {late.length > shownMax && (
        <p class="soft">{sentence("and {0} more", number(late.length - shownMax))}</p>
      )}
    </>
  );
}
