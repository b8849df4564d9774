/** What a configuration has besides its content. */
import { phrase, t } from "../../words/language";
import { types, type Details } from "./model";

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

/** Changes besides the text. */
export function DetailChanges({ old, next }: { old: Details; next: Details }) {
  const names: [keyof Details, string][] = [
    ["type", t("Format")],
    ...detailNames().map(([x, title]): [keyof Details, string] => [x, title]),
  ];
  return (
    <>
      {names
        .filter(([x]) => old[x] !== next[x])
        .map(([x, title]) => (
          <p key={x}>
            {phrase(
              "{0}: {2} → {1}",
              title,
              <strong>{next[x] || t("none")}</strong>,
              <span class="soft">{old[x] || t("none")}</span>,
            )}
          </p>
        ))}
    </>
  );
}
