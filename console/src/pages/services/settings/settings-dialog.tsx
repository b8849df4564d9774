/** Changes the protection threshold and the metadata of a service. */
import { useMe } from "../../../api/me";
import type { Fields } from "../../../api/node";
import { Command, State } from "../../../parts/basics";
import { Ask, say } from "../../../parts/dialog";
import { useTyped } from "../../../parts/rebase";
import { sentence, t } from "../../../words/language";
import type { ServiceDetails, Why } from "../answers";
import { curl } from "../curl";
import { fieldsOf, type ServiceId } from "../names";
import { metadataOf, Pairs, pairsOf, repeatedKey, usePairs } from "../pairs";
import { servicePath as path, store, useSettings } from "./stored";

type Settings = Pick<ServiceDetails, "protectThreshold" | "metadata" | "selector">;

/** The request replaces all settings. Nacos decodes the selector twice. */
export const settingFields = (service: ServiceId, x: Settings): Fields => ({
  ...fieldsOf(service),
  protectThreshold: x.protectThreshold,
  metadata: JSON.stringify(x.metadata),
  selector: x.selector.type === "none" ? undefined : encodeURIComponent(JSON.stringify(x.selector)),
});

/** The smallest number of healthy instances with which callers get only these. */
function neededOf(threshold: number, all: number): number {
  let count = Math.floor(threshold * all);
  while (count / all <= threshold) ++count;
  return count;
}

function effectOf(threshold: number, all: number): string {
  if (all === 0) return t("This service has no instances.");
  const needed = neededOf(threshold, all);
  if (needed > all) return t("Consumers always get all instances, including unhealthy ones.");
  if (needed === 1) return t("Consumers get unhealthy instances only if none are healthy.");
  return sentence(
    "Consumers get only healthy instances as long as at least {0} of {1} are healthy.",
    needed,
    all,
  );
}

const parse = (text: string): number | undefined => {
  const value = Number(text);
  return text.trim() && value >= 0 && value <= 1 ? value : undefined;
};

export function SettingsDialog(props: { service: ServiceId; details: ServiceDetails; why: Why }) {
  const { service, why } = props;
  const me = useMe();
  const [details, rebase] = useSettings(service, props.details);
  const [text, write] = useTyped(String(details.protectThreshold));
  const [pairs, setPairs] = usePairs(pairsOf(details.metadata));
  const threshold = parse(text);
  const repeated = repeatedKey(pairs);
  const next = {
    protectThreshold: threshold ?? 0,
    metadata: metadataOf(pairs),
    selector: details.selector,
  };
  const offline = why.instances.filter(x => x.state === "offline").length;
  return (
    <Ask
      title={sentence("Edit settings of {0}", service.name)}
      confirm={t("Save")}
      isReady={threshold !== undefined && !repeated}
      rebase={rebase}
      act={async () => {
        const undo = await store(service, details, path, [
          settingFields(service, details),
          settingFields(service, next),
        ]);
        say(sentence("{0}: settings changed", service.name), undo);
      }}
    >
      <label class="wide">
        {t("Protection threshold")}
        <input
          class="field"
          type="number"
          required
          min={0}
          max={1}
          step="any"
          value={text}
          onInput={e => write(e.currentTarget.value)}
        />
      </label>
      <div class="effect" role="status">
        {threshold === undefined
          ? t("Enter a number from 0 to 1.")
          : effectOf(threshold, why.found - offline)}
      </div>
      <Pairs legend={t("Metadata")} pairs={pairs} onChange={setPairs} />
      {repeated && <State kind="fails">{sentence("Duplicate key: {0}", repeated)}</State>}
      <Command text={curl("PUT", path, settingFields(service, next), me.authentication)} />
    </Ask>
  );
}
