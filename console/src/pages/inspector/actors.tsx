/** What does a node do right now, and is an actor in trouble? */
import { useEffect, useState } from "preact/hooks";
import { useLive } from "../../api/live";
import { useMe } from "../../api/me";
import type { Page } from "../../frame/frame";
import { go, to } from "../../frame/place";
import { Head, NodeLink, Tabs, Terminal } from "../../parts/basics";
import { Waiting } from "../../parts/waiting";
import styles from "../../styles/actors.lazy.css";
import { byCount, phrase, plural, t } from "../../words/language";
import { identityOf, isInTrouble, type Actor } from "./actor";
import { ActorDetails } from "./actor-details";
import { Filters, NodeChoice } from "./actor-filters";
import { ActorList } from "./actor-list";
import { ActorPicture } from "./actor-picture";
import { busy, treeOf, type ActorAnswer, type Part } from "./actor-tree";
import { needingAttention, Trouble } from "./actor-trouble";
import { Messages } from "./messages";
import { rate, usePrevious } from "./rates";
import { WithFiles } from "./with-files";

function verdictOf(answer: ActorAnswer, tree: Part, address: string) {
  const urgent = needingAttention(answer);
  const node = <NodeLink address={address} />;
  if (urgent.length > 0)
    return phrase(
      byCount(urgent.length, "{0} needs attention on {1}.", "{0} need attention on {1}."),
      <span class={urgent.some(isInTrouble) ? "fails" : "warns"}>
        {plural(urgent.length, "actor")}
      </span>,
      node,
    );
  const all = <strong>{plural(answer.count, "actor")}</strong>;
  return (
    <>
      {tree.rate === undefined
        ? phrase("{0} on {1}.|actors", all, node)
        : phrase("{0} handling {1} messages per second on {2}.", all, rate(busy(tree)), node)}{" "}
      {t("No backlog.")}
    </>
  );
}

const Actors: Page = ({ place: { name, query } }) => {
  const me = useMe();
  const address = name || me.self;
  const node = address === me.self ? undefined : address;
  const known = useLive<ActorAnswer>("nacre/admin/actors/tree", { node });
  const { answer } = known;
  const before = usePrevious(answer);
  const [chosen, choose] = useState<Actor>();
  useEffect(() => {
    // On narrow screens, the details are below all actors.
    if (chosen) document.querySelector(".actor")?.scrollIntoView({ block: "nearest" });
  }, [chosen]);

  const tree = answer && treeOf(answer, before);
  const head = (
    <Head
      title={t("Actors")}
      answer={tree && verdictOf(answer, tree, address)}
      actions={<NodeChoice address={address} query={query} />}
    />
  );
  if (!tree)
    return (
      <>
        {head}
        <Waiting of={known} />
      </>
    );

  const tabs = [
    { id: "tree", title: t("Tree") },
    { id: "list", title: t("List"), count: answer.count },
    { id: "messages", title: t("Messages") },
  ];
  const tab = tabs.find(x => x.id === query.get("tab"))?.id ?? "tree";
  const urgent = needingAttention(answer);
  const wanted = chosen ?? urgent[0] ?? tree.actor!;
  const shown =
    answer.actors.find(x => x.id === wanted.id) ??
    answer.actors.find(x => identityOf(x) === identityOf(wanted)) ??
    wanted;
  const show = (x: Actor) => {
    if (tab === "messages") go(to("actors", name));
    choose(x);
  };
  const commands =
    tab === "messages" ? ["nacre actors --messages"] : ["nacre actors", `nacre actors ${shown.id}`];
  const showPart = (x: Part) =>
    x.actor ? choose(x.actor) : go(to("actors", name, { tab: "list", kind: x.kind }));
  return (
    <>
      {head}
      {urgent.length > 0 && <Trouble actors={urgent} choose={show} />}
      <Tabs tabs={tabs} current={tab} href={x => to("actors", name, { tab: x })} />
      <div class="stack">
        <Filters
          query={query}
          kinds={[...answer.actors, ...answer.groups].map(x => x.kind)}
          tab={tab === "messages" ? tab : "list"}
        />
        {tab === "messages" ? (
          <Messages node={node} query={query} />
        ) : (
          <div class="columns">
            {tab === "list" ? (
              <ActorList node={node} query={query} chosen={shown} choose={choose} />
            ) : (
              <ActorPicture part={tree} chosen={shown} choose={showPart} />
            )}
            <ActorDetails actor={shown} node={node} />
          </div>
        )}
      </div>
      <Terminal commands={commands.map(x => (node ? `${x} --server ${node}` : x))} />
    </>
  );
};

export const ActorsPage: Page = props => (
  <WithFiles styles={styles}>
    <Actors {...props} />
  </WithFiles>
);
