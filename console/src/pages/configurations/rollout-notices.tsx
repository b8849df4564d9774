/** What other pages and dialogs say about an open rollout. */
import { ButtonLink, Notice, When } from "../../parts/basics";
import { phrase, sentence, t } from "../../words/language";
import type { ConfigKey } from "./model";
import { toRollout, useRollouts } from "./rollouts";

/** For the tabs that don't show the rollout itself. */
export function OpenRollout({ configKey: key }: { configKey: ConfigKey }) {
  const [rollout] = useRollouts([key]);
  if (!rollout) return null;
  return (
    <p class="person">
      {phrase(
        "A {0} of a new version started {1}. To go back, stop it.",
        <a href={toRollout(key)}>{t("rollout")}</a>,
        <When at={rollout.startedAt} />,
      )}
    </p>
  );
}

/**
 * For dialogs that replace or delete the formal version of these configurations.
 * @param staysOpen the content stays the same, and this is a draft or an edit of details
 */
export function EndsRollout({ keys, staysOpen }: { keys: ConfigKey[]; staysOpen?: boolean }) {
  const open = useRollouts(keys);
  if (open.length === 0) return null;
  if (!staysOpen)
    return (
      <Notice
        kind="warns"
        title={sentence(
          "This ends the rollout of {0} immediately.",
          open.map(x => x.dataId).join(", "),
        )}
        text={t("Its clients lose the version of the rollout.")}
      />
    );
  return (
    <Notice
      kind="warns"
      title={t("To go back, stop the rollout instead.")}
      text={t("This content is already the published version, so the rollout would continue.")}
      action={
        <ButtonLink kind="tiny" href={toRollout(keys[0]!)}>
          {t("View")}
        </ButtonLink>
      }
    />
  );
}
