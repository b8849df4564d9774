/** Which node's actors are shown, and which of them. */
import { useEffect, useState } from "preact/hooks";
import { statusPath, type Status } from "../../api/answers";
import { useLive } from "../../api/live";
import { go, replaceQuery, to } from "../../frame/place";
import { t } from "../../words/language";
import { useSettled } from "../services/hooks";

export function NodeChoice({ address, query }: { address: string; query: URLSearchParams }) {
  const members = useLive<Status>(statusPath).answer?.members ?? [];
  if (members.length < 2) return null;
  const kept = { ...Object.fromEntries(query), offset: "" };
  return (
    <label>
      <span class="soft">{t("Node")}</span>{" "}
      <select
        class="field"
        value={address}
        onChange={e => go(to("actors", e.currentTarget.value, kept))}
      >
        {members.map(x => (
          <option key={x.address} value={x.address}>
            {x.address}
          </option>
        ))}
      </select>
    </label>
  );
}

/** @param tab shows the results */
export function Filters({
  query,
  kinds,
  tab,
}: {
  query: URLSearchParams;
  kinds: string[];
  tab: "list" | "messages";
}) {
  const text = query.get("text") ?? "";
  const kind = query.get("kind") ?? "";
  const [typed, type] = useState(text);
  const settled = useSettled(typed);
  useEffect(() => {
    if (text !== settled) type(text);
  }, [text]);
  useEffect(() => {
    if (settled !== text) replaceQuery({ tab, text: settled, offset: "" });
  }, [settled]);
  const label = tab === "list" ? t("Search actors") : t("Search messages");
  return (
    <div class="row filters actor-filters">
      <input
        class="field"
        type="search"
        placeholder={label}
        aria-label={label}
        value={typed}
        onInput={e => type(e.currentTarget.value)}
      />
      <select
        class="field"
        aria-label={t("Kind")}
        value={kind}
        onChange={e => replaceQuery({ tab, kind: e.currentTarget.value, offset: "" })}
      >
        {[...new Set(["", kind, ...kinds])].sort().map(x => (
          <option key={x} value={x}>
            {x || t("All kinds")}
          </option>
        ))}
      </select>
    </div>
  );
}
