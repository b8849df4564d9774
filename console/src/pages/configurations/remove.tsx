/** Removes configurations. The history can bring them back. */
import { useRead } from "../../api/live";
import type { AllNodes } from "../../api/node";
import { optionsFor, quoted } from "../../parts/basics";
import { say } from "../../parts/dialog";
import { namespaceName } from "../../parts/namespace";
import { plural, sentence, t } from "../../words/language";
import type { Proposal } from "../review/proposals";
import { AskOrSubmit } from "../review/submit";
import { make, sendEach, undoOf } from "./changes";
import { added } from "./listeners";
import { fullName, type ConfigKey, type Listening, type SeenConfig } from "./model";
import { EndsRollout } from "./rollout-notices";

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
  const proposals = keys.map((x): Proposal => ({
    key: x,
    fields: {},
    versions: [x.version],
    gray: x.gray,
    action: "remove",
  }));
  const act = async () => {
    const { done, complaint } = await sendEach(proposals, x => make("remove", x));
    onDone?.();
    const what = keys.length === 1 ? first!.dataId : plural(done.length, "configuration");
    say(`${sentence("Deleted {0}.", what)} ${complaint}`, undoOf(...done));
  };
  return (
    <AskOrSubmit
      proposals={proposals}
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
