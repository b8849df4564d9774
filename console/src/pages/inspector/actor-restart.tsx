/** Makes an actor fail, to show its supervisor at work. */
import { useMe } from "../../api/me";
import { change } from "../../api/node";
import { AdminAct } from "../../parts/admin";
import { Command } from "../../parts/basics";
import { Ask, openDialog, say } from "../../parts/dialog";
import { sentence, t } from "../../words/language";
import { titleOf, type Actor } from "./actor";

interface Target {
  actor: Actor;
  node: string | undefined;
}

function Restart({ actor, node }: Target) {
  const path = `nacre/admin/actors/${actor.id}/restart`;
  return (
    <Ask
      title={sentence("Restart {0}?", titleOf(actor))}
      confirm={t("Restart")}
      act={async () => {
        const done = await change<{ supervisor: Actor; actor: Actor }>("POST", path, { node });
        say(sentence("{0} restarted {1}", titleOf(done.supervisor), titleOf(done.actor)));
      }}
    >
      <div class="effect">
        <p class="strong">{t("The actor fails, and its supervisor starts a new one.")}</p>
        <p class="soft">
          {t(
            "This counts as a failure. Calls in progress may fail, and repeated restarts trigger an alert.",
          )}
        </p>
      </div>
      <Command text={`sudo nacre actors ${actor.id} --restart${node ? ` --server ${node}` : ""}`} />
    </Ask>
  );
}

export function RestartButton(target: Target) {
  const me = useMe();
  if (!me.admin || !target.actor.restartable || target.actor.state === "restarting") return null;
  return <AdminAct onClick={() => openDialog(<Restart {...target} />)}>{t("Restart…")}</AdminAct>;
}
