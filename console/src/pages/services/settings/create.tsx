/** Creates a service before its first instance, to set its settings first. */
import { useState } from "preact/hooks";
import { may, useMe } from "../../../api/me";
import type { Fields } from "../../../api/node";
import { changeSeen, type Seen } from "../../../api/unchanged";
import { go, toService } from "../../../frame/place";
import { Choice, Command, State } from "../../../parts/basics";
import { Ask, say } from "../../../parts/dialog";
import { namespaceName } from "../../../parts/namespace";
import { sentence, t } from "../../../words/language";
import { curl } from "../curl";
import { servicePath as path } from "./stored";

/** As the node checks it: no blanks, no Chinese characters, and no `@@`. */
const namePattern = "(?!@)((?!@@)[^\\s\\u4E00-\\u9FA5])+";

export function CreateService({ namespace }: { namespace: string }) {
  const me = useMe();
  const [name, setName] = useState("");
  const [group, setGroup] = useState("DEFAULT_GROUP");
  const [kind, setKind] = useState<"ephemeral" | "persistent">("ephemeral");
  const isRefused = !!name && !!group && !may(me, "w", namespace, group, `naming/${name}`);
  const fields: Fields = {
    namespaceId: namespace,
    groupName: group,
    serviceName: name,
    ephemeral: kind === "ephemeral",
  };
  return (
    <Ask
      title={sentence("Create a service in {0}", namespaceName(namespace))}
      confirm={t("Create")}
      isReady={!isRefused}
      taken={t("A service with this name already exists.")}
      act={async () => {
        const { after } = await changeSeen("POST", path, fields, { name, versions: [] });
        go(toService(namespace, group, name, "settings"));
        const undo = (seen: Seen) =>
          changeSeen("DELETE", path, fields, seen).then(() => say(sentence("Deleted {0}", name)));
        say(sentence("Created {0}", name), after && (() => undo(after)));
      }}
    >
      <p class="soft">
        {t(
          "Applications create services automatically. Create one here only to configure it in advance.",
        )}
      </p>
      <label class="wide">
        {t("Name")}
        <input
          class="field"
          required
          maxLength={512}
          pattern={namePattern}
          title={t("No spaces, Chinese characters or @@")}
          value={name}
          onInput={e => setName(e.currentTarget.value)}
        />
      </label>
      <label class="wide">
        {t("Group")}
        <input
          class="field"
          required
          maxLength={128}
          pattern="[A-Za-z0-9_.:\-]+"
          title={t("Letters, digits, and - _ . :")}
          value={group}
          onInput={e => setGroup(e.currentTarget.value)}
        />
      </label>
      <Choice
        legend={t("Instances")}
        options={[
          ["ephemeral", t("ephemeral")],
          ["persistent", t("persistent")],
        ]}
        value={kind}
        onChange={setKind}
      />
      <p class="effect" role="status">
        {kind === "ephemeral"
          ? t(
              "Instances are removed when their application stops. This is the default in most SDKs.",
            )
          : t("Instances stay until they are deleted, and the node checks their health.")}
      </p>
      {isRefused && (
        <State kind="fails">
          {t("You don't have permission to create a service with this name and group.")}
        </State>
      )}
      <Command text={curl("POST", path, fields, me.authentication)} />
    </Ask>
  );
}
