/** Removes configurations. The history can bring them back. */
import { useRead } from "../../api/live";
import type { AllNodes } from "../../api/node";
import { Conflict } from "../../api/unchanged";
import { optionsFor, quoted } from "../../parts/basics";
import { say } from "../../parts/dialog";
import { namespaceName } from "../../parts/namespace";
import { plural, sentence, t } from "../../words/language";
import { toRemove } from "../review/proposals";
import { AskOrSubmit } from "../review/submit";
import { removeConfig } from "./changes";
import { added } from "./listeners";
import { fullName, type ConfigKey, type Listening, type SeenConfig } from "./model";
import { EndsRollout } from "./rollout-notices";
import { undoRemoval } from "./undo";
import { findGray } from "./versions";

/** Longer lists are shown with a number at their end. */
export const namesMax = 12;

export const NameList = ({ keys }: { keys: ConfigKey[] }) => (
  <ul class="list">
    {keys.slice(0, namesMax).map(x => (
      <li key={fullName(x)}>
        <code>{x.dataId}</code> {x.group !== "DEFAULT_GROUP" && <span class="soft">{x.group}</span>}
      </li>
    ))}
    {keys.length > namesMax && <li>{sentence("and {0} more", keys.length - namesMax)}</li>}
  </ul>
);

export function RemoveDialog({ keys, onDone }: { keys: SeenConfig[]; onDone?: () => void }) {
  const { namespace } = keys[0]!;
  const [first] = keys;
  const { answer, refusal } = useRead<AllNodes<Listening>>("nacre/admin/configs/listening", {
    namespaceId: namespace,
    config: keys.slice(0, 50).map(fullName),
    node: "all",
  });
  const counts = added(answer)?.configs.flatMap(x => x.clients ?? []) ?? [];
  const waiting = counts.reduce((sum, x) => sum + x, 0);
  const act = async () => {
    // The history doesn't keep the clients of beta versions, but they are needed to restore one.
    const betas = new Map<ConfigKey, string>();
    const removed: ConfigKey[] = [];
    const failures: string[] = [];
    for (const key of keys)
      try {
        const beta = await findGray(key, "beta");
        if (beta) betas.set(key, beta.clients);
        await removeConfig(key, key.md5);
        removed.push(key);
      } catch (failed) {
        if (keys.length === 1) throw failed;
        failures.push((failed as Error).message);
        if (!(failed instanceof Conflict)) break; // the others would fail too
      }
    onDone?.();
    const what = keys.length === 1 ? first!.dataId : plural(removed.length, "configuration");
    say(
      [sentence("Deleted {0}.", what), ...failures.slice(0, 3)].join(" "),
      removed.length > 0 ? () => undoRemoval(removed, betas) : undefined,
    );
  };
  return (
    <AskOrSubmit
      proposals={keys.map(x => toRemove(x))}
      onSubmitted={onDone}
      command={
        keys.length === 1 &&
        `nacre configs remove ${quoted(first!.dataId)}${optionsFor(namespace, first!.group)}`
      }
      title={
        keys.length === 1
          ? sentence("Delete {0} from {1}?", first!.dataId, namespaceName(namespace))
          : sentence(
              "Delete {0} from {1}?",
              plural(keys.length, "configuration"),
              namespaceName(namespace),
            )
      }
      confirm={t("Delete")}
      kind="harm"
      act={act}
    >
      {keys.length > 1 && <NameList keys={keys} />}
      <EndsRollout keys={keys} />
      <p>{t("Gray versions are deleted too. You can restore a configuration from its history.")}</p>
      <p>
        {counts.length < keys.length
          ? (answer ?? refusal) && t("The number of listeners is unknown.")
          : waiting > 0
            ? sentence("{0} will be notified of the deletion.", plural(waiting, "client"))
            : t("No listeners.")}
      </p>
    </AskOrSubmit>
  );
}
