/** What does the node do right now? All its actors, as a live picture and as a table. */
import { useRef, useState } from "preact/hooks";
import { useConnection, useLive } from "../../api/live";
import { useMe } from "../../api/me";
import type { Page } from "../../frame/frame";
import { toService } from "../../frame/place";
import {
  Button,
  ButtonLink,
  classes,
  Head,
  Name,
  shortNode,
  Terminal,
  When,
} from "../../parts/basics";
import { namespaceName } from "../../parts/namespace";
import { vars } from "../../parts/signs";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { duration, number, phrase, plural, sentence, t } from "../../words/language";
import { allParts, busy, treeOf, type ActorAnswer, type Part } from "./actor-tree";

/** So many messages are more than the next few milliseconds can handle. */
const waitsFrom = 10;
const waits = (x: Part) => (x.actor?.mailboxLength ?? 0) > waitsFrom;
const hasRestarted = (x: Part) => (x.actor?.restarts ?? 0) > 0;

/** The tree of the newest answer, with rates since the one before. */
function useTree(answer: ActorAnswer | undefined) {
  const known = useRef<{ before?: ActorAnswer; now?: ActorAnswer; tree?: Part | undefined }>({});
  const x = known.current;
  if (answer && answer !== x.now) {
    x.before = x.now;
    x.now = answer;
    x.tree = treeOf(answer, x.before);
  }
  return { tree: x.tree, hasRates: !!x.before };
}

/** Small rates would otherwise look like none. */
const rate = (x: number) => number(x, x > 0 && x < 10 ? 1 : 0);

const rateText = (x: Part) =>
  waits(x)
    ? sentence("{0} queued", number(x.actor!.mailboxLength))
    : hasRestarted(x)
      ? plural(x.actor!.restarts, "restart|count")
      : `${rate(x.rate)}/s`;

/** An actor, and at its right the actors below it. Its height shows how busy they are. */
function Block({
  part: x,
  chosen,
  choose,
  isRoot,
}: {
  part: Part;
  chosen: string;
  choose: (key: string) => void;
  isRoot?: boolean;
}) {
  return (
    <li style={vars({ "--busy": Math.max(0.1, busy(x)) })}>
      <button
        type="button"
        class={classes(waits(x) ? "waits" : hasRestarted(x) && "restarted") || undefined}
        style={vars({ "--heat": Math.min(36, x.rate / 16) })}
        aria-pressed={x.key === chosen}
        onClick={() => choose(x.key)}
      >
        <span class="name">
          {x.actor ? (
            <>
              {x.kind} {x.name}
            </>
          ) : (
            sentence("{0} more: {1}", number(x.count), x.kind)
          )}
        </span>
        {!isRoot && <span class="rate">{rateText(x)}</span>}
      </button>
      {x.children.length > 0 ? (
        <ul>
          {x.children.map(y => (
            <Block key={y.key} part={y} chosen={chosen} choose={choose} />
          ))}
        </ul>
      ) : (
        <span class="doing">{x.actor?.summary}</span>
      )}
    </li>
  );
}

/** The children of all parts in the order that `order` remembers. */
function ordered(x: Part, order: Map<string, number>): Part {
  const place = (y: Part) => order.get(y.key) ?? Infinity;
  return {
    ...x,
    children: x.children
      .map(y => ordered(y, order))
      .sort((a, b) => (place(a) === place(b) ? 0 : place(a) - place(b))),
  };
}

function Chosen({ part: x }: { part: Part }) {
  const actor = x.actor;
  const [namespace, group, service] = actor?.key.split("@@") ?? [];
  return (
    <aside class="stack sticky" aria-label={t("Selected actor")}>
      <h2>
        {x.kind} {x.name}
      </h2>
      <dl class="facts">
        <dt>{t("Messages")}</dt>
        <dd>{phrase("{0} per second", rate(x.rate))}</dd>
        {actor ? (
          <>
            <dt>{t("Queued")}</dt>
            <dd>
              <span class={waits(x) ? "warns strong" : undefined}>
                {number(actor.mailboxLength)}
              </span>
            </dd>
            <dt>{t("Uptime")}</dt>
            <dd>{duration(actor.ageMs)}</dd>
            <dt>{t("Activity")}</dt>
            <dd>{actor.summary || "–"}</dd>
            <dt>{t("Restarts")}</dt>
            <dd>
              {number(actor.restarts)}
              {actor.lastFailureAt && (
                <>
                  , {t("most recently")} <When at={actor.lastFailureAt} />
                </>
              )}
              {actor.lastFailure && <p class="soft">{actor.lastFailure}</p>}
            </dd>
          </>
        ) : (
          <>
            <dt>{t("Actors")}</dt>
            <dd>{number(x.count)}</dd>
          </>
        )}
      </dl>
      {x.kind === "service" && service && (
        <ButtonLink href={toService(namespace!, group!, service)}>{t("View service")}</ButtonLink>
      )}
    </aside>
  );
}

function AllActors({ parts }: { parts: Part[] }) {
  return (
    <Table
      label={t("Actors")}
      keyOf={x => x.key}
      rows={parts}
      sortBy={t("Messages")}
      columns={[
        {
          title: t("Actor"),
          cell: x => (
            <>
              {x.kind}{" "}
              <span class="faint small">
                {x.actor ? (
                  <Name text={x.actor.key.replace(/^[^@]+(?=@@.*@@)/, namespaceName)} />
                ) : (
                  sentence("{0} more", number(x.count))
                )}
              </span>
            </>
          ),
          by: x => x.kind,
        },
        {
          title: t("Messages"),
          phone: "side",
          kind: "number",
          cell: x => `${rate(x.rate)}/s`,
          by: x => -x.rate,
        },
        {
          title: t("Queued"),
          kind: "number",
          cell: x => (x.actor ? number(x.actor.mailboxLength) : "–"),
          by: x => -(x.actor?.mailboxLength ?? 0),
        },
        {
          title: t("Restarts"),
          kind: "number",
          cell: x => (x.actor ? number(x.actor.restarts) : "–"),
          by: x => -(x.actor?.restarts ?? 0),
        },
        {
          title: t("Activity"),
          phone: "none",
          cell: x => <span class="soft">{x.actor?.summary}</span>,
        },
      ]}
    />
  );
}

export const ActorsPage: Page = ({ place }) => {
  const me = useMe();
  const node = place.name && place.name !== me.self ? place.name : undefined;
  const known = useLive<ActorAnswer>("nacre/admin/actors/tree", { node });
  /** Made once, so that nothing changes its place later. */
  const order = useRef(new Map<string, number>());
  const { tree, hasRates } = useTree(known.answer);
  const { paused } = useConnection();
  const [chosen, choose] = useState("");
  const [isTableOpen, openTable] = useState(false);
  // Rates need two answers.
  if (!known.answer || !tree || !(hasRates || paused))
    return (
      <>
        <Head title={t("Actors")} />
        <Waiting of={known} />
      </>
    );
  const parts = allParts(tree);
  if (order.current.size === 0 && busy(tree) > 0)
    [...parts].sort((a, b) => busy(b) - busy(a)).forEach((x, i) => order.current.set(x.key, i));
  const waiting = parts.find(waits);
  const restarted = parts.find(hasRestarted);
  const shown = parts.find(x => x.key === chosen) ?? waiting ?? tree;
  return (
    <>
      <Head
        title={t("Actors")}
        answer={
          <>
            {phrase(
              "{0} handling {1} per second on {2}.",
              <strong>{plural(known.answer.count, "actor")}</strong>,
              sentence("{0} messages", rate(busy(tree))),
              <code>{shortNode(place.name || me.self)}</code>,
            )}{" "}
            {waiting
              ? phrase(
                  "{0} for {1}.",
                  <span class="warns">
                    {sentence("{0} messages are queued", number(waiting.actor!.mailboxLength))}
                  </span>,
                  `${waiting.kind} ${waiting.name}`.trim(),
                )
              : t("No backlog.")}
          </>
        }
      />
      <div class="columns">
        <div class="stack">
          <div class="row">
            {waiting && (
              <Button kind="tiny" onClick={() => choose(waiting.key)}>
                {t("Show backlog")}
              </Button>
            )}
            {restarted && (
              <Button kind="tiny" onClick={() => choose(restarted.key)}>
                {t("Show restart")}
              </Button>
            )}
            <span class="faint small">
              {t("Children are shown to the right of their parent. Taller blocks are busier.")}
            </span>
          </div>
          <ul class="actors" aria-label={t("Actors")}>
            <Block part={ordered(tree, order.current)} chosen={shown.key} choose={choose} isRoot />
          </ul>
        </div>
        <Chosen part={shown} />
      </div>
      <details onToggle={e => openTable(e.currentTarget.open)}>
        <summary>{t("Show as a table")}</summary>
        {isTableOpen && <AllActors parts={parts} />}
      </details>
      <Terminal commands={["nacre actors"]} />
    </>
  );
};
