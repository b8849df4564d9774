/** Clones configurations to another namespace, or to other names. */
import { useMemo, useState } from "preact/hooks";
import { useMe } from "../../api/me";
import { namespaceName, namespaceOptions, useNamespaces } from "../../parts/namespace";
import { plural, sentence, t } from "../../words/language";
import { fullName, type SeenConfig } from "./model";
import { nameComplaint, NameFields } from "./name-fields";
import { mayEverywhere } from "./rights";
import { cloning } from "./transfer";
import { TransferDialog } from "./transfer-dialog";

export function CloneDialog({
  keys,
  to = "",
  onDone,
}: {
  /** In one namespace. */
  keys: Omit<SeenConfig, "version" | "gray">[];
  /** The namespace that is selected first. */
  to?: string;
  onDone?: () => void;
}) {
  const me = useMe();
  const from = keys[0]!.namespace;
  const targets = (useNamespaces() ?? []).filter(x => mayEverywhere(me, "w", x.namespaceId));
  const [target, choose] = useState(to);
  const [copies, rename] = useState(keys);
  const isOwnCopy = target === from && copies.some((x, i) => fullName(x) === fullName(keys[i]!));
  const hasTwins = new Set(copies.map(fullName)).size < copies.length;
  const complaint = copies.map(x => nameComplaint(me, x)).find(Boolean);
  const areNamed = !complaint && copies.every(x => x.dataId && x.group);
  const isComplete = !!target && !isOwnCopy && !hasTwins && areNamed;
  const transfer = useMemo(
    () => (isComplete ? cloning(target, copies) : undefined),
    [isComplete, target, copies],
  );
  const what = keys.length === 1 ? keys[0]!.dataId : plural(keys.length, "configuration");
  const names = copies.map((x, at) => (
    <NameFields
      key={x.id}
      value={x}
      onChange={name => rename(copies.map((y, i) => (i === at ? { ...y, ...name } : y)))}
    />
  ));
  return (
    <TransferDialog
      title={sentence("Clone {0} from {1}", what, namespaceName(from))}
      confirm={t("Clone")}
      namespace={target}
      transfer={transfer}
      onDone={onDone}
    >
      <label class="wide">
        {t("Target namespace")}
        <select class="field" value={target} onChange={e => choose(e.currentTarget.value)}>
          <option value="" disabled>
            {t("Select a namespace")}
          </option>
          {namespaceOptions(targets)}
        </select>
      </label>
      {keys.length === 1 ? (
        names
      ) : (
        <details>
          <summary>{t("Rename the clones")}</summary>
          <div class="stack scrolls">{names}</div>
        </details>
      )}
      {complaint && <p class="fails">{complaint}</p>}
      {isOwnCopy && <p class="warns">{t("Select another namespace, or change the name.")}</p>}
      {hasTwins && <p class="warns">{t("Each clone needs a unique name.")}</p>}
    </TransferDialog>
  );
}
