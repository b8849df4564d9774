/** The data id and the group of a configuration. */
import { t } from "../../words/language";
import type { ConfigKey } from "./model";

export type Name = Pick<ConfigKey, "dataId" | "group">;

export const NameFields = ({ value, onChange }: { value: Name; onChange: (x: Name) => void }) => (
  <div class="row fields">
    <label class="wide">
      {t("Data ID")}
      <input
        class="field"
        value={value.dataId}
        placeholder="app.yaml"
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
