/** Removes configurations. The history can bring them back. */
import { useRead } from "../../api/live";
import type { AllNodes } from "../../api/node";
import { optionsFor, quoted } from "../../parts/basics";
import { say } from "../../parts/dialog";
import { plural, sentence, t } from "../../words/language";
import { toRemove } from "../review/proposals";
import { AskOrSubmit } from "../review/submit";
import { removeConfig } from "./changes";
import { added } from "./listeners";
import { fullName, type ConfigKey, type Listening } from "./model";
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

export function RemoveDialog({ keys, onDone }: { keys: ConfigKey[]; onDone?: () => void }) {
  const { namespace } = keys[0]!;
  const [first] = keys;
  const { answer } = useRead<AllNodes<Listening>>("nacre/admin/configs/listening", {
    namespaceId: namespace,
    config: keys.slice(0, 100).map(fullName),
    node: "all",
  });
  const waiting = added(answer)?.configs.reduce((sum, x) => sum + (x.clients ?? 0), 0) ?? 0;
  const act = async () => {
    // The history doesn't keep the clients of beta versions, but they are needed to restore one.
    const betas = new Map<ConfigKey, string>();
    await Promise.all(
      keys.map(async key => {
        const beta = await findGray(key, "beta");
        if (beta) betas.set(key, beta.clients);
      }),
    );
    await Promise.all(keys.map(removeConfig));
    onDone?.();
    say(
      keys.length === 1
        ? sentence("Removed: {0}", first!.dataId)
        : sentence("Removed: {0}", plural(keys.length, "configuration")),
      () => undoRemoval(keys, betas),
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
          ? sentence("Remove {0} from {1}?", first!.dataId, namespace)
          : sentence("Remove {0} from {1}?", plural(keys.length, "configuration"), namespace)
      }
      confirm={t("Remove")}
      kind="harm"
      act={act}
    >
      {keys.length > 1 && <NameList keys={keys} />}
      <p>
        {waiting > 0
          ? sentence(
              "{0} listen to this, and are notified that it is gone.",
              plural(waiting, "client"),
            )
          : t("No client waits for it.")}
      </p>
    </AskOrSubmit>
  );
}
