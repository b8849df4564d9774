/** Answers whether a user may do something, and which permission decides it. */
import { useState } from "preact/hooks";
import { covers, isOutsider, resourceOf } from "../../api/me";
import { ungrouped } from "../../frame/place";
import { State } from "../../parts/basics";
import { namespaceName } from "../../parts/namespace";
import { phrase, sentence, t } from "../../words/language";
import { inWords } from "./in-words";
import { isAdmin, permissionsOf, type Access } from "./lists";

export function MayTest({ access, namespaces }: { access: Access; namespaces: string[] }) {
  const [user, setUser] = useState(access.users.find(x => !isAdmin(x.roles))?.name ?? "");
  const [action, setAction] = useState<"r" | "w">("w");
  const [kind, setKind] = useState<"config" | "naming">("config");
  const [name, setName] = useState("");
  const [namespace, setNamespace] = useState("public");
  const { roles = [], unused } = access.users.find(x => x.name === user) ?? {};
  const thing = ungrouped(name || "*");
  const resource = resourceOf(namespace, thing.group, `${kind}/${thing.name}`);
  const found = permissionsOf(access, roles).find(
    x => x.action.includes(action) && covers(x.resource, resource),
  );
  const select = <T extends string>(
    label: string,
    value: T,
    onChange: (x: T) => void,
    options: [T, string][],
  ) => (
    <select
      class="field"
      aria-label={label}
      value={value}
      onChange={e => onChange(e.currentTarget.value as T)}
    >
      {options.map(([id, text]) => (
        <option key={id} value={id}>
          {text}
        </option>
      ))}
    </select>
  );
  return (
    <section class="effect">
      <h2>{t("Check access")}</h2>
      <div class="row">
        {select(
          t("User"),
          user,
          setUser,
          access.users.map(x => [x.name, x.name]),
        )}
        {select(t("Action"), action, setAction, [
          ["r", t("read")],
          ["w", t("write")],
        ])}
        {select(t("Type"), kind, setKind, [
          ["config", t("configuration|kind")],
          ["naming", t("service|kind")],
        ])}
        <input
          class="field"
          aria-label={t("Name")}
          placeholder={kind === "config" ? "app.yaml" : "orders"}
          value={name}
          onInput={e => setName(e.currentTarget.value.trim())}
        />
        {select(
          t("Namespace"),
          namespace,
          setNamespace,
          namespaces.map(x => [x, sentence("in {0}", namespaceName(x))]),
        )}
      </div>
      {name && user && (
        <p role="status">
          {unused ? (
            <State kind="warns">{phrase("{0} applies to nobody, unless it is a sub", user)}</State>
          ) : isAdmin(roles) ? (
            <State kind="works">{phrase("Allowed: {0} is an administrator", user)}</State>
          ) : found ? (
            <State kind="works">{phrase("Allowed: {0} can {1}", user, inWords(found))}</State>
          ) : (
            <State kind="fails">{phrase("Denied: {0} has no matching permission", user)}</State>
          )}{" "}
          <code class="faint small">{resource}</code>
          {isOutsider(user) && !unused && !found && !isAdmin(roles) && (
            <span class="soft"> {t("Groups may grant this user more permissions.")}</span>
          )}
        </p>
      )}
    </section>
  );
}
