/** Whether a namespace requires a review, and who is exempt. */
import { useState } from "preact/hooks";
import { useMe } from "../../api/me";
import { change, get } from "../../api/node";
import { requireUnchanged } from "../../api/unchanged";
import { AdminAct } from "../../parts/admin";
import { Choice, Command, optionsFor, quoted } from "../../parts/basics";
import { Ask, openDialog, say } from "../../parts/dialog";
import { namespaceName } from "../../parts/namespace";
import { sentence, t } from "../../words/language";
import { reviewPath, type Policies, type Policy } from "./model";

interface Props {
  namespaceId: string;
  /** Undefined if it requires no review. */
  policy: Policy | undefined;
}

const apply = ({ namespaceId, policy }: Props) =>
  policy
    ? change("PUT", reviewPath, {
        namespaceId,
        exemptUsers: policy.exemptUsers.join(),
        exemptGroups: policy.exemptGroups.join(),
      })
    : change("DELETE", reviewPath, { namespaceId });

const namesIn = (text: string): string[] =>
  text
    .split(/[,，]/)
    .map(x => x.trim())
    .filter(Boolean);

function commandOf({ namespaceId, policy }: Props): string {
  const option = (name: string, names: string[]) =>
    names.length > 0 ? ` --exempt-${name} ${quoted(names.join())}` : "";
  const words = policy
    ? `on${option("users", policy.exemptUsers)}${option("groups", policy.exemptGroups)}`
    : "off";
  return `sudo nacre review ${words}${optionsFor(namespaceId)}`;
}

function ReviewDialog(old: Props) {
  const { namespaceId, policy } = old;
  const [isOn, turn] = useState(true);
  const [users, setUsers] = useState(policy?.exemptUsers.join(", ") ?? "");
  const [groups, setGroups] = useState(policy?.exemptGroups.join(", ") ?? "");
  const exempt = { exemptUsers: namesIn(users), exemptGroups: namesIn(groups) };
  const next = { namespaceId, policy: isOn ? { namespaceId, ...exempt } : undefined };
  const act = async () => {
    const { namespaces } = await get<Policies>(reviewPath);
    requireUnchanged(
      namespaceName(namespaceId),
      policy,
      namespaces.find(x => x.namespaceId === namespaceId),
    );
    await apply(next);
    say(
      isOn
        ? sentence("{0} now requires reviews", namespaceName(namespaceId))
        : sentence("{0} no longer requires reviews", namespaceName(namespaceId)),
      () => apply(old),
    );
  };
  return (
    <Ask
      title={sentence("Reviews in {0}", namespaceName(namespaceId))}
      confirm={policy ? t("Save") : t("Require review")}
      act={act}
    >
      {policy && (
        <Choice
          legend={t("Review")}
          hideLegend
          options={[
            ["on", t("Required")],
            ["off", t("Not required")],
          ]}
          value={isOn ? "on" : "off"}
          onChange={x => turn(x === "on")}
        />
      )}
      <p class="effect">
        {isOn
          ? t(
              "Every configuration change needs a draft that a second user approves. Direct publishing by applications, imports, clones and bridges is rejected.",
            )
          : t(
              "Users can publish directly again. Existing drafts are kept, and scheduled ones will be published.",
            )}
      </p>
      {isOn && (
        <>
          <label class="wide">
            {t("Exempt users")}
            <input class="field" value={users} onInput={e => setUsers(e.currentTarget.value)} />
            <span class="soft">
              {t(
                "These users can publish directly, which Dubbo requires. Separate names with commas.",
              )}
            </span>
          </label>
          <label class="wide">
            {t("Exempt groups")}
            <input class="field" value={groups} onInput={e => setGroups(e.currentTarget.value)} />
            <span class="soft">{t("Configurations in these groups don't need reviews.")}</span>
          </label>
        </>
      )}
      <Command text={commandOf(next)} />
    </Ask>
  );
}

export function ReviewButton(props: Props) {
  // Without authentication, a review can still be switched off.
  const isUseless = !useMe().authentication && !props.policy;
  return (
    <AdminAct
      kind="tiny"
      disabled={isUseless}
      title={isUseless ? t("Reviews require authentication, which is disabled.") : undefined}
      onClick={() => openDialog(<ReviewDialog {...props} />)}
    >
      {t("Review settings…")}
    </AdminAct>
  );
}
