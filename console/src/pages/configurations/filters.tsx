/** The filters of the list. They are part of its address. */
import { replaceQuery, type Place } from "../../frame/place";
import { Button } from "../../parts/basics";
import { t } from "../../words/language";
import { types } from "./model";

const names = ["text", "dataId", "groupName", "appName", "tag", "type"] as const;

/** By the names of the node's parameters. */
export type Filter = Partial<Record<(typeof names)[number], string>>;

export const filterOf = ({ query }: Place): Filter =>
  Object.fromEntries(names.filter(x => query.get(x)).map(x => [x, query.get(x)]));

const change = (x: Filter) => replaceQuery({ ...x, offset: undefined });

export function Filters({ value }: { value: Filter }) {
  const field = (name: keyof Filter, label: string) => (
    <input
      class={name === "text" ? "field broad" : "field"}
      type="search"
      aria-label={label}
      placeholder={label}
      spellcheck={false}
      value={value[name] ?? ""}
      onInput={e => change({ [name]: e.currentTarget.value })}
    />
  );
  return (
    <div class="row filters narrow">
      {field("dataId", t("Data ID (* is a wildcard)"))}
      {field("groupName", t("Group"))}
      {field("appName", t("Application"))}
      {field("tag", t("Tag"))}
      <select
        class="field"
        aria-label={t("Format")}
        value={value.type ?? ""}
        onChange={e => change({ type: e.currentTarget.value })}
      >
        <option value="">{t("All formats")}</option>
        {types.map(x => (
          <option key={x}>{x}</option>
        ))}
      </select>
      {field("text", t("Search names and contents"))}
      {Object.keys(value).length > 0 && (
        <Button kind="quiet" onClick={() => change(Object.fromEntries(names.map(x => [x, ""])))}>
          {t("Clear filters")}
        </Button>
      )}
    </div>
  );
}
