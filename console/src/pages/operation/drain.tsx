/** Takes a node out of service before it is stopped, and back. */
import { useLive } from "../../api/live";
import { useMe } from "../../api/me";
import { change } from "../../api/node";
import { Command, State } from "../../parts/basics";
import { Ask, say } from "../../parts/dialog";
import { number, phrase, plural, sentence, t } from "../../words/language";
import type { MemberRow } from "./cluster";
import { GoAhead, Obstacles, type Obstacle } from "./obstacles";

interface Progress {
  canStop: boolean;
  obstacles: Obstacle[];
}

const putBack = (node: string) => change("DELETE", "nacre/admin/drain", { node });

const obstacleWords = () => ({
  "load-balancers": t("Load balancers must notice the drain."),
  report: t("{1} must report its state."),
  data: t("{1} must copy the replicated data."),
  majority: t("The other nodes would have no majority: {2}"),
  "no-other-node": t("No other node can take over its clients."),
  leader: t("Another node must become the leader."),
  clients: t("Clients that must still move: {0}"),
  "returned-clients": t("Clients that came back: {0}"),
  "registering-clients": t("Clients that must register at their new nodes: {0}"),
});

/** Whether a drained node can be stopped, and what it waits for. */
export function DrainState({ node }: { node: string }) {
  const x = useLive<Progress>("nacre/admin/drain", { node }).answer;
  return (
    <div class="drain">
      {x?.canStop && <GoAhead>{t("drained, safe to stop")}</GoAhead>}
      {!x?.canStop && <State kind="warns">{t("draining, don't stop it yet")}</State>}
      <Obstacles of={x?.obstacles ?? []} words={obstacleWords()} />
    </div>
  );
}

export function Drain({
  node,
  others,
  self,
}: {
  node: MemberRow;
  others: MemberRow[];
  self: string;
}) {
  const takers = others.filter(x => x.state === "UP");
  const moving = node.clients ?? 0;
  const name = node.address;
  return (
    <Ask
      title={sentence("Drain {0}?", name)}
      confirm={t("Drain")}
      isReady={takers.length > 0}
      act={async () => {
        await change("POST", "nacre/admin/drain", { node: node.address });
        say(sentence("Draining {0}", name), async () => {
          await putBack(node.address);
          say(sentence("{0} is back in service", name));
        });
      }}
    >
      <div class="effect">
        {takers.length === 0 ? (
          <p class="strong fails">{t("No other node can take over its clients.")}</p>
        ) : (
          <>
            <p class="strong">
              {moving > 0
                ? phrase(
                    "{0} will move to the other nodes without failed calls:",
                    plural(moving, "client"),
                  )
                : t("No clients are connected.")}
            </p>
            {(moving > 0 ? takers : []).map(x => (
              <div key={x.address} class="row apart">
                <code>{x.address}</code>
                <span>
                  {number(x.clients ?? 0)} →{" "}
                  {number(Math.round((x.clients ?? 0) + moving / takers.length))}
                </span>
              </div>
            ))}
          </>
        )}
        <p class="soft">
          {node.leader && <>{t("Leadership is transferred first.")} </>}
          {t("Load balancers will stop using this node. Its row shows when it is safe to stop.")}
        </p>
      </div>
      <Command
        text={`sudo nacre drain --wait${node.address === self ? "" : ` --server ${node.address}`}`}
      />
    </Ask>
  );
}

export function Undrain({ node }: { node: string }) {
  const { self } = useMe();
  return (
    <Ask
      title={sentence("Undrain {0}?", node)}
      confirm={t("Undrain")}
      act={async () => {
        await putBack(node);
        say(sentence("{0} is back in service", node));
      }}
    >
      <div class="effect">
        <p>{t("New clients can connect again. Existing clients return after a rebalance.")}</p>
      </div>
      <Command text={`sudo nacre drain --undo${node === self ? "" : ` --server ${node}`}`} />
    </Ask>
  );
}
