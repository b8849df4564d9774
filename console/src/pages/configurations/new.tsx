/** A new configuration: the same editor, with a name. */
import { useEffect, useState } from "preact/hooks";
import { useLive } from "../../api/live";
import { useMe, type Me } from "../../api/me";
import type { AllNodes } from "../../api/node";
import { namespaceOf, to, toConfig, type Place } from "../../frame/place";
import { Head, optionsFor, quoted, Terminal } from "../../parts/basics";
import { Namespace } from "../../parts/namespace";
import { phrase, plural, sentence, t } from "../../words/language";
import { useSettled } from "../services/hooks";
import { ContentPart } from "./content";
import { readDraft, useDrafts, writeDraft } from "./drafts";
import { added } from "./listeners";
import {
  fieldsOf,
  fullName,
  newName,
  typeByName,
  type ConfigKey,
  type Listening,
  type Version,
} from "./model";
import { nameComplaint, NameFields, type Name } from "./name-fields";
import { mayChange } from "./rights";

/** The draft is kept under this name, because its own one is still being typed. */
const draftKeyOf = (namespace: string): ConfigKey => ({ namespace, group: "", dataId: newName });

function firstName(place: Place, draftKey: ConfigKey): Name {
  const dataId = place.query.get("dataId");
  const group = place.query.get("group") || "DEFAULT_GROUP";
  return dataId ? { dataId, group } : (readDraft(draftKey)?.name ?? { dataId: "", group });
}

/** Why the configuration can't be published with this name, or an empty text. */
function obstacleOf(me: Me, key: ConfigKey, exists: boolean): string {
  if (!key.dataId || !key.group || nameComplaint(me, key))
    return t("Enter a valid data ID and group to publish.");
  if (!mayChange(me, key))
    return t("You don't have permission to publish a configuration with this name.");
  return exists ? t("A configuration with this name already exists.") : "";
}

export function NewPage({ place }: { place: Place }) {
  const me = useMe();
  const namespace = namespaceOf(place);
  const draftKey = draftKeyOf(namespace);
  const [name, setName] = useState(() => firstName(place, draftKey));
  const key = { namespace, ...name };
  useDrafts();
  const draft = readDraft(draftKey);
  const isNamed = !draft || (draft.name && fullName(draft.name) === fullName(name));
  useEffect(() => {
    if (draft && !isNamed) writeDraft(draftKey, { ...draft, name });
  });
  const settled = useSettled(fullName(name));
  const complaint = nameComplaint(me, name);
  const isAsked = settled === fullName(name) && !!name.dataId && !!name.group && !complaint;
  const { answer: known, refusal } = useLive<Version>(
    isAsked ? "v3/console/cs/config" : undefined,
    fieldsOf(key),
  );
  const { answer: listening } = useLive<AllNodes<Listening>>(
    isAsked ? "nacre/admin/configs/listening" : undefined,
    { namespaceId: namespace, config: fullName(name), node: "all" },
  );
  const exists = isAsked && !!known && !refusal;
  const clients = added(listening)?.configs[0]?.clients ?? 0;

  const rename = (next: Name) => {
    setName(next);
    const type = typeByName(next.dataId);
    if (draft && type) writeDraft(draftKey, { ...draft, details: { ...draft.details, type } });
  };
  return (
    <>
      <Head
        crumbs={[
          <a href={to("configurations", "", { ns: namespace })}>{t("Configurations")}</a>,
          <Namespace id={namespace} />,
        ]}
        title={t("New configuration")}
        answer={
          clients > 0 && !exists
            ? sentence("{0} will get it as soon as you publish.", plural(clients, "client"))
            : t("Listeners will get it as soon as you publish.")
        }
      />
      <NameFields value={name} onChange={rename} />
      {complaint && <p class="fails">{complaint}</p>}
      {exists && (
        <p class="warns">
          {phrase(
            "{0} already exists.",
            <a href={toConfig(namespace, name.group, name.dataId)}>{name.dataId}</a>,
          )}
        </p>
      )}
      <ContentPart
        configKey={key}
        draftKey={draftKey}
        version={undefined}
        type={typeByName(name.dataId) ?? "yaml"}
        canChange
        obstacle={obstacleOf(me, key, exists)}
      />
      <Terminal
        commands={[
          `nacre configs publish ${quoted(name.dataId || "app.yaml")} FILE${optionsFor(namespace, name.group)}`,
        ]}
      />
    </>
  );
}
