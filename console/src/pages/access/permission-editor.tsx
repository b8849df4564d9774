/** The permissions of a role, as a list that can be changed. */
import { useState } from "preact/hooks";
import type { NamespaceRow } from "../../api/answers";
import { Button } from "../../parts/basics";
import { namespaceName } from "../../parts/namespace";
import { without } from "../../parts/rebase";
import { t } from "../../words/language";
import { inWords } from "./in-words";
import type { Permission } from "./lists";

export function PermissionEditor({
  permissions,
  onChange,
  namespaces,
}: {
  permissions: Permission[];
  onChange: (x: Permission[]) => void;
  namespaces: NamespaceRow[];
}) {
  const [choice, set] = useState({ action: "r", what: "*", group: "", name: "", ns: "public" });
  /** The list has the choice at once, so that it is saved. It follows the fields until "Add". */
  const [listed, setListed] = useState<Permission[]>([]);
  const choose = (changed?: Partial<typeof choice>) => {
    const x = { ...choice, ...changed };
    const group = (x.what !== "ai/*" && x.group) || "*"; // AI resources have none
    const resource = `${x.ns}:${group}:${x.what.replace("/*", () => `/${x.name || "*"}`)}`;
    const others = without(permissions, listed);
    const added = without([{ resource, action: x.action }], others);
    set(x);
    setListed(changed ? added : []);
    onChange([...others, ...added]);
  };
  const input = (label: string, key: "group" | "name", placeholder: string) => (
    <input
      class="field"
      aria-label={label}
      placeholder={placeholder}
      value={choice[key]}
      onInput={e => choose({ [key]: e.currentTarget.value.trim() })}
    />
  );
  const select = (label: string, key: keyof typeof choice, options: [string, string][]) => (
    <select
      class="field"
      aria-label={label}
      value={choice[key]}
      onChange={e => choose({ [key]: e.currentTarget.value })}
    >
      {options.map(([id, text]) => (
        <option key={id} value={id}>
          {text}
        </option>
      ))}
    </select>
  );
  return (
    <>
      <div class="effect">
        {permissions.length === 0 && <p class="soft">{t("No permissions.")}</p>}
        {permissions.map(x => (
          <div key={`${x.resource} ${x.action}`} class="row apart">
            <span title={`${x.resource} ${x.action}`}>{inWords(x)}</span>
            <Button kind="tiny" onClick={() => onChange(permissions.filter(y => y !== x))}>
              {t("Remove")}
            </Button>
          </div>
        ))}
      </div>
      <div class="row">
        {select(t("Action"), "action", [
          ["r", t("read")],
          ["rw", t("read and write")],
        ])}
        {select(t("Resource"), "what", [
          ["*", t("all resources")],
          ["config/*", t("all configurations")],
          ["naming/*", t("all services")],
          ["ai/*", t("all AI resources")],
        ])}
        {choice.what !== "ai/*" && input(t("Group"), "group", t("Any group"))}
        {choice.what !== "*" && input(t("Name"), "name", t("Any name"))}
        {select(t("Namespace"), "ns", [
          ...namespaces.map(x => [x.namespaceId, namespaceName(x.namespaceId)] as [string, string]),
          ["*", t("all namespaces")],
        ])}
        <Button onClick={() => choose()}>{t("Add permission")}</Button>
      </div>
    </>
  );
}
