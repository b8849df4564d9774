/** Takes a node out of service before it is stopped, and back. */
import { useEffect, useState } from "preact/hooks";
import { useMe } from "../../api/me";
import { change, get } from "../../api/node";
import { Command } from "../../parts/basics";
import { Ask, say } from "../../parts/dialog";
import { number, phrase, plural, sentence, t } from "../../words/language";
import type { MemberRow } from "./cluster";

interface Progress {
  draining: boolean;
  clients: number;
  waitsFor: string[];
  canStop: boolean;
}

const putBack = (node: string) => change("DELETE", "nacre/admin/drain", { node });

/** Follows a drained node until it can be stopped. */
function DrainProgress({ node }: { node: string }) {
  // Each read stores a new object, also a failed one, which starts the next read.
  const [last, set] = useState<{ progress?: Progress }>({});
  const { progress } = last;
  useEffect(() => {
    if (last.progress?.canStop) return;
    const timer = setTimeout(
      () =>
        void get<Progress>("nacre/admin/drain", { node }).then(
          x => set({ progress: x }),
          () => set({}),
        ),
      1000,
    );
    return () => clearTimeout(timer);
  }, [last, node]);
  if (!progress) return <>{sentence("Draining {0}", node)}</>;
  return (
    <>
      {progress.canStop
        ? sentence("{0} is safe to stop", node)
        : sentence("{0} is waiting for {1}", node, progress.waitsFor.join(", "))}
    </>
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
        say(<DrainProgress node={node.address} />, async () => {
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
          {t(
            "Load balancers will stop using this node. You will be notified when it is safe to stop.",
          )}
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
