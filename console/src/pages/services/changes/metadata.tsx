/** Changes the metadata that callers get for instances. */
import { useState } from "preact/hooks";
import { useMe } from "../../../api/me";
import { Command, State } from "../../../parts/basics";
import { Ask } from "../../../parts/dialog";
import { sentence, t } from "../../../words/language";
import type { Instance } from "../answers";
import { curl } from "../curl";
import { metadataOf, Pairs, pairsOf, repeatedKey, usePairs, type Pair } from "../pairs";
import { MetadataList } from "../settings/part";
import { Effects, usePreview } from "./effects";
import { overridesPath, requestOf, targetOf } from "./overrides";
import { useChange } from "./report";
import { nameOf, type Chosen } from "./subject";
import { Replaced, TermFields, usualTerms, wishOf } from "./terms";

/** The changed values that all instances have. */
function sharedPairs(instances: Instance[]): Pair[] {
  const [first, ...others] = instances.map(x => x.override?.metadata ?? {});
  return pairsOf(first ?? {}).filter(([key, value]) => others.every(x => x[key] === value));
}

const keysOf = (instances: Instance[]) => [
  ...new Set(instances.flatMap(x => Object.keys(x.reported.metadata))),
];

export function MetadataDialog(props: { subject: Chosen; onDone?: () => void }) {
  const { subject, rebase, apply } = useChange(props.subject, props.onDone);
  const me = useMe();
  const { chosen } = subject;
  const shared = sharedPairs(chosen);
  const [pairs, setPairs] = usePairs([...shared, ["", ""]]);
  const [terms, setTerms] = useState(usualTerms);
  const repeated = repeatedKey(pairs);
  const metadata = { shown: metadataOf(shared), typed: metadataOf(pairs) };
  const wish = { metadata, ...wishOf(terms) };
  const preview = usePreview(subject, wish);
  const request = requestOf(targetOf(chosen[0]!), wish);
  return (
    <Ask
      title={sentence("Edit metadata of {0}", nameOf(subject))}
      confirm={t("Save")}
      isReady={!!preview.effects && !repeated}
      rebase={rebase}
      act={() => preview.verify().then(() => apply(wish))}
    >
      <p class="soft">{t("These values override or extend the registered metadata.")}</p>
      {chosen.length > 1 ? (
        <p class="soft">{t("Keys that are not listed stay as each instance has them.")}</p>
      ) : (
        <details>
          <summary>{t("Registered metadata")}</summary>
          <MetadataList of={chosen[0]!.reported.metadata} />
        </details>
      )}
      <Pairs legend={t("Metadata")} pairs={pairs} known={keysOf(chosen)} onChange={setPairs} />
      {repeated && <State kind="fails">{sentence("Duplicate key: {0}", repeated)}</State>}
      <Effects subject={subject} preview={preview} />
      <Replaced subject={subject} wish={wish} />
      <TermFields value={terms} onChange={setTerms} />
      <Command text={curl("PUT", overridesPath, request, me.authentication)} />
    </Ask>
  );
}
