/** Changes the metadata that callers get for instances. */
import { useState } from "preact/hooks";
import { useMe } from "../../../api/me";
import { Command, State } from "../../../parts/basics";
import { Ask } from "../../../parts/dialog";
import { plural, sentence, t } from "../../../words/language";
import type { Instance } from "../answers";
import { curl } from "../curl";
import { addressOf, fullName, partsOf } from "../names";
import { metadataOf, Pairs, pairsOf, repeatedKey, type Pair } from "../pairs";
import { MetadataList } from "../settings/part";
import { Effects, usePreview } from "./effects";
import { applyAndReport } from "./report";
import type { Chosen } from "./subject";
import { TermsPart, usualTerms, wishOf } from "./terms";

/** The changed values that all instances have. */
function sharedPairs(instances: Instance[]): Pair[] {
  const [first, ...others] = instances.map(x => x.override?.metadata ?? {});
  return pairsOf(first ?? {}).filter(([key, value]) => others.every(x => x[key] === value));
}

const keysOf = (instances: Instance[]) => [
  ...new Set(instances.flatMap(x => Object.keys(x.reported.metadata))),
];

export function MetadataDialog({ subject, onDone }: { subject: Chosen; onDone?: () => void }) {
  const me = useMe();
  const { chosen, service } = subject;
  const [pairs, setPairs] = useState<Pair[]>(() => [...sharedPairs(chosen), ["", ""]]);
  const [terms, setTerms] = useState(usualTerms);
  const repeated = repeatedKey(pairs);
  const wish = { metadata: metadataOf(pairs), ...wishOf(terms) };
  const preview = usePreview(subject, wish);
  const { address, cluster } = partsOf(chosen[0]!.instance);
  return (
    <Ask
      title={sentence(
        "Edit metadata of {0}",
        chosen.length === 1 ? addressOf(chosen[0]!) : plural(chosen.length, "instance"),
      )}
      confirm={t("Save")}
      isReady={!!preview.effects && !repeated}
      act={async () => {
        await preview.verify();
        await applyAndReport(subject, wish);
        onDone?.();
      }}
    >
      <p class="soft">{t("These values override or extend the registered metadata.")}</p>
      {chosen.length === 1 && (
        <details>
          <summary>{t("Registered metadata")}</summary>
          <MetadataList of={chosen[0]!.reported.metadata} />
        </details>
      )}
      <Pairs legend={t("Metadata")} pairs={pairs} known={keysOf(chosen)} onChange={setPairs} />
      {repeated && <State kind="fails">{sentence("Duplicate key: {0}", repeated)}</State>}
      <Effects subject={subject} preview={preview} />
      <TermsPart chosen={chosen} wish={wish} value={terms} onChange={setTerms} />
      <Command
        text={curl(
          "PUT",
          "nacre/admin/overrides",
          {
            service: fullName(service),
            namespaceId: service.namespace,
            instance: address,
            cluster,
            metadata: JSON.stringify(wish.metadata),
            reason: wish.reason || undefined,
            for: wish.for,
          },
          me.authentication,
        )}
      />
    </Ask>
  );
}
