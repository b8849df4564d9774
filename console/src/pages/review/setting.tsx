/** Whether a namespace requires a review, and who is exempt. */
import { useState } from "preact/hooks";
import { useMe } from "../../api/me";
import { get } from "../../api/node";
import { changeSeen, type Seen } from "../../api/unchanged";
import { AdminAct } from "../../parts/admin";
import { Choice, Command, optionsFor, quoted } from "../../parts/basics";
import { Ask, openDialog, say } from "../../parts/dialog";
import { namespaceName } from "../../parts/namespace";
import { merged, useBase, useTyped } from "../../parts/rebase";
import { sentence, t } from "../../words/language";
import { reviewPath, type Policies, type Policy } from "./model";

interface Props {
  namespaceId: string;
  /** Undefined if it requires no review. */
  policy: (Policy & { version?: string }) | undefined;
}

const apply = ({ namespaceId, policy }: Props, seen: Seen) =>
  policy
    ? changeSeen(
        "PUT",
        reviewPath,
        {
          namespaceId,
          exemptUsers: policy.exemptUsers.join(),
          exemptGroups: policy.exemptGroups.join(),
        },
        seen,
      )
    : changeSeen("DELETE", reviewPath, { namespaceId }, seen);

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

const useNames = (stored: string[] = []) =>
  useTyped(stored.join(", "), (from, typed, now) =>
    merged(namesIn(from), namesIn(typed), namesIn(now)).join(", "),
  );

function ReviewDialog(first: Props) {
  const { namespaceId } = first;
  const [old, rebase] = useBase<Props>(
    first,
    async () => {
      const { namespaces } = await get<Policies>(reviewPath);
      return { namespaceId, policy: namespaces.find(x => x.namespaceId === namespaceId) };
    },
    ({ policy: x }) => [
      [t("Review"), x ? t("Required") : t("Not required")],
      [t("Exempt users"), x?.exemptUsers.join(", ") ?? ""],
      [t("Exempt groups"), x?.exemptGroups.join(", ") ?? ""],
    ],
  );
  const { policy } = old;
  const [isWanted, turn] = useState(true);
  const isOn = isWanted || !policy;
  const [users, setUsers] = useNames(policy?.exemptUsers);
  const [groups, setGroups] = useNames(policy?.exemptGroups);
  const exempt = { exemptUsers: namesIn(users), exemptGroups: namesIn(groups) };
  const next = { namespaceId, policy: isOn ? { namespaceId, ...exempt } : undefined };
  const act = async () => {
    const seen = { name: namespaceName(namespaceId), versions: [policy?.version] };
    const { after } = await apply(next, seen);
    say(
      isOn
        ? sentence("{0} now requires reviews", namespaceName(namespaceId))
        : sentence("{0} no longer requires reviews", namespaceName(namespaceId)),
      after && (() => apply(old, after)),
    );
  };
  return (
    <Ask
      title={sentence("Reviews in {0}", namespaceName(namespaceId))}
      confirm={policy ? t("Save") : t("Require review")}
      rebase={rebase}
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
