/** The permissions of a role, as a list that can be changed. */
import { useState } from "preact/hooks";
import type { NamespaceRow } from "../../api/answers";
import { Button } from "../../parts/basics";
import { namespaceName } from "../../parts/namespace";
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
  const [action, setAction] = useState("r");
  const [what, setWhat] = useState("*");
  const [group, setGroup] = useState("");
  const [namespace, setNamespace] = useState("public");
  const add = () => {
    const resource = `${namespace}:${group || "*"}:${what}`;
    if (!permissions.some(x => x.resource === resource && x.action === action))
      onChange([...permissions, { resource, action }]);
  };
  const select = (
    label: string,
    value: string,
    set: (x: string) => void,
    options: [string, string][],
  ) => (
    <select
      class="field"
      aria-label={label}
      value={value}
      onChange={e => set(e.currentTarget.value)}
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
        {select(t("Action"), action, setAction, [
          ["r", t("read")],
          ["rw", t("read and write")],
        ])}
        {select(t("Resource"), what, setWhat, [
          ["*", t("all resources")],
          ["config/*", t("all configurations")],
          ["naming/*", t("all services")],
          ["ai/*", t("all AI resources")],
        ])}
        <input
          class="field"
          aria-label={t("Group")}
          placeholder={t("Any group")}
          value={group}
          onInput={e => setGroup(e.currentTarget.value.trim())}
        />
        {select(t("Namespace"), namespace, setNamespace, [
          ...namespaces.map(x => [x.namespaceId, namespaceName(x.namespaceId)] as [string, string]),
          ["*", t("all namespaces")],
        ])}
        <Button onClick={add}>{t("Add permission")}</Button>
      </div>
    </>
  );
}
