/** What a configuration has besides its content. */
import { phrase, t } from "../../words/language";
import { types, type Details, type StoredDetails } from "./model";

export function FormatField({
  value,
  isReadOnly,
  onChange,
}: {
  value: string;
  isReadOnly: boolean;
  onChange: (type: string) => void;
}) {
  if (isReadOnly) return <span>{value}</span>;
  return (
    <select
      class="field small-field"
      aria-label={t("Format")}
      value={value}
      onChange={e => onChange(e.currentTarget.value)}
    >
      {!types.includes(value) && <option value={value}>{value}</option>}
      {types.map(x => (
        <option key={x} value={x}>
          {x}
        </option>
      ))}
    </select>
  );
}

/** The names of the details, in the order in which they are shown. */
export const detailNames = (): [Exclude<keyof Details, "type">, string, string][] => [
  ["desc", t("Description"), t("Optional")],
  ["configTags", t("Tags"), t("Up to 5, separated by commas")],
  ["appName", t("Application"), t("Owning application")],
];

export function DetailFields({
  value,
  onChange,
}: {
  value: Details;
  onChange: (x: Details) => void;
}) {
  return (
    <details>
      <summary>{t("Description, tags and application")}</summary>
      <div class="row fields">
        {detailNames().map(([name, title, hint]) => (
          <label key={name} class="wide">
            {title}
            <input
              class="field"
              value={value[name]}
              placeholder={hint}
              maxLength={name === "configTags" ? 324 : 128}
              onInput={e => onChange({ ...value, [name]: e.currentTarget.value })}
            />
          </label>
        ))}
      </div>
    </details>
  );
}

export function detailTitle(name: string): string {
  const others = { type: t("Format"), config_tags: t("Tags"), clients: t("Clients") };
  return [...detailNames(), ...Object.entries(others)].find(x => x[0] === name)?.[1] ?? name;
}

/** Changes besides the text. */
export function DetailChanges<T extends Details | StoredDetails>(props: { old: T; next: T }) {
  const { old, next } = props as Record<"old" | "next", StoredDetails>;
  return (
    <>
      {Object.keys({ ...old, ...next })
        .filter(x => (old[x] ?? "") !== (next[x] ?? ""))
        .map(x => (
          <p key={x}>
            {phrase(
              "{0}: {2} → {1}",
              detailTitle(x),
              <strong>{next[x] || t("none")}</strong>,
              <span class="soft">{old[x] || t("none")}</span>,
            )}
          </p>
        ))}
    </>
  );
}
