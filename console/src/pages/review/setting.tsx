/** Whether a namespace requires a review, and who is exempt. */
import { useState } from "preact/hooks";
import { useMe } from "../../api/me";
import { change } from "../../api/node";
import { Act } from "../../parts/act";
import { Choice, Command, optionsFor, quoted } from "../../parts/basics";
import { Ask, openDialog, say } from "../../parts/dialog";
import { sentence, t } from "../../words/language";
import { reviewPath, type Policy } from "./model";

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
  return `nacre review ${words}${optionsFor(namespaceId)}`;
}

function ReviewDialog(old: Props) {
  const { namespaceId, policy } = old;
  const [isOn, turn] = useState(true);
  const [users, setUsers] = useState(policy?.exemptUsers.join(", ") ?? "");
  const [groups, setGroups] = useState(policy?.exemptGroups.join(", ") ?? "");
  const exempt = { exemptUsers: namesIn(users), exemptGroups: namesIn(groups) };
  const next = { namespaceId, policy: isOn ? { namespaceId, ...exempt } : undefined };
  const act = async () => {
    await apply(next);
    say(
      isOn
        ? sentence("{0} requires a review", namespaceId)
        : sentence("{0} requires no review", namespaceId),
      () => apply(old),
    );
  };
  return (
    <Ask
      title={sentence("Review in {0}", namespaceId)}
      confirm={policy ? t("Change") : t("Require a review")}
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
              "Configurations only change by drafts that a second user approves. Everything else is refused: applications that publish, imports, copies and bridges.",
            )
          : t("Users publish directly again. Drafts stay, and scheduled ones will be published.")}
      </p>
      {isOn && (
        <>
          <label class="wide">
            {t("Exempt users")}
            <input class="field" value={users} onInput={e => setUsers(e.currentTarget.value)} />
            <span class="soft">
              {t("They publish directly, as Dubbo must. Separated by commas.")}
            </span>
          </label>
          <label class="wide">
            {t("Exempt groups")}
            <input class="field" value={groups} onInput={e => setGroups(e.currentTarget.value)} />
            <span class="soft">{t("Configurations of these groups need no review.")}</span>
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
    <Act
      kind="tiny"
      disabled={isUseless}
      title={
        isUseless ? t("A review needs users who log in, but authentication is off.") : undefined
      }
      onClick={() => openDialog(<ReviewDialog {...props} />)}
    >
      {t("Review…")}
    </Act>
  );
}
