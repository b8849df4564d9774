/** Removes persistent instances that are gone for good. The node never does this by itself. */
import { useMe } from "../../../api/me";
import type { Fields } from "../../../api/node";
import { changeSeen, type Seen } from "../../../api/unchanged";
import { Command } from "../../../parts/basics";
import { Ask, say } from "../../../parts/dialog";
import { useBase } from "../../../parts/rebase";
import { phrase, plural, sentence, t } from "../../../words/language";
import type { Instance } from "../answers";
import { curl } from "../curl";
import { addressOf, fieldsOf, partsOf, serviceOf } from "../names";
import { readAgain, targetOf } from "./overrides";
import { nameOf, type Chosen } from "./subject";

const path = "v3/admin/ns/instance";
const shownMax = 5;

const fieldsFor = (x: Instance): Fields => {
  const { ip, port, cluster } = partsOf(x.instance);
  return { ...fieldsOf(serviceOf(x)), ip, port, clusterName: cluster, ephemeral: false };
};

/** Registers an instance again, as it was. */
const register = (x: Instance, seen: Seen) =>
  changeSeen(
    "POST",
    path,
    {
      ...fieldsFor(x),
      weight: x.reported.weight,
      enabled: x.reported.enabled,
      healthy: x.reported.healthy,
      metadata: JSON.stringify(x.reported.metadata),
    },
    seen,
  );

async function remove(instances: Instance[]): Promise<void> {
  const removed: Instance[] = [];
  let failure = "";
  for (const x of instances)
    try {
      await changeSeen("DELETE", path, fieldsFor(x), { name: addressOf(x), versions: [x.version] });
      removed.push(x);
    } catch (failed) {
      if (removed.length === 0) throw failed;
      failure = sentence("Failed to update {0}: {1}", addressOf(x), (failed as Error).message);
      break;
    }
  say(
    <>
      {phrase("Deleted {0}.", plural(removed.length, "instance"))} {failure}
    </>,
    async () => {
      for (const x of removed) await register(x, { name: addressOf(x), versions: [] });
      say(phrase("Registered {0} again.", plural(removed.length, "instance")));
    },
  );
}

const registered = ({ reported: x }: Instance): string =>
  [
    x.enabled ? t("online") : t("offline"),
    sentence("weight {0}", x.weight),
    ...Object.entries(x.metadata).map(y => y.join("=")),
  ].join(", ");

export function RemoveInstances(props: { subject: Chosen; onDone: () => void }) {
  const [subject, rebase] = useBase(
    props.subject,
    old => readAgain(old, old.chosen.map(targetOf)),
    x => x.chosen.map(y => [addressOf(y), registered(y)]),
  );
  const me = useMe();
  const { chosen, service } = subject;
  const working = chosen.filter(x => x.reported.healthy).length;
  return (
    <Ask
      title={sentence("Delete {0} of {1}?", nameOf(subject), service.name)}
      confirm={t("Delete")}
      kind="harm"
      rebase={rebase}
      act={async () => {
        await remove(chosen);
        props.onDone();
      }}
    >
      <div class="effect">
        {working > 0 && (
          <p class="fails strong">
            {phrase(
              working === 1
                ? "{0} is healthy. Consumers will no longer find it."
                : "{0} are healthy. Consumers will no longer find them.",
              plural(working, "instance"),
            )}
          </p>
        )}
        <p>
          {t(
            "Only delete instances that are permanently gone. Persistent instances don't register again automatically.",
          )}
        </p>
        <ul>
          {chosen.slice(0, shownMax).map(x => (
            <li key={x.instance}>
              <code>{addressOf(x)}</code>{" "}
              <span class="soft">{x.reported.healthy ? t("healthy") : t("unhealthy")}</span>
            </li>
          ))}
          {chosen.length > shownMax && (
            <li>{phrase("and {0}", plural(chosen.length - shownMax, "more instance"))}</li>
          )}
        </ul>
      </div>
      <Command text={curl("DELETE", path, fieldsFor(chosen[0]!), me.authentication)} />
    </Ask>
  );
}
