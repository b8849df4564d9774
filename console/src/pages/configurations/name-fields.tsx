/** The data id and the group of a configuration. */
import type { Me } from "../../api/me";
import { sentence, t } from "../../words/language";
import type { ConfigKey } from "./model";

export type Name = Pick<ConfigKey, "dataId" | "group">;

/** Why the node would refuse a name, or an empty text. Its own message names no character. */
export function nameComplaint(me: Me, { dataId, group }: Name): string {
  const wrong = (me.asciiNames ? /[^\w.:-]/u : /[^\p{L}\p{N}_.:-]/u).exec(dataId + group)?.[0];
  return wrong
    ? sentence("Names can't contain “{0}”. Use A–Z, a–z, digits and _ - . :", wrong)
    : "";
}

export const NameFields = ({ value, onChange }: { value: Name; onChange: (x: Name) => void }) => (
  <div class="row fields">
    <label class="wide">
      {t("Data ID")}
      <input
        class="field"
        value={value.dataId}
        placeholder="app.yaml"
        maxLength={256}
        spellcheck={false}
        autocomplete="off"
        onInput={e => onChange({ ...value, dataId: e.currentTarget.value.trim() })}
      />
    </label>
    <label class="wide">
      {t("Group")}
      <input
        class="field"
        value={value.group}
        spellcheck={false}
        onInput={e => onChange({ ...value, group: e.currentTarget.value.trim() })}
      />
    </label>
  </div>
);
