/** Drafts in words. */
import { rolloutName } from "../../api/answers";
import { State, type Kind } from "../../parts/basics";
import { sentence, t } from "../../words/language";
import { tagOf } from "../configurations/changes";
import type { DraftRow } from "./model";

export const startsRollout = (x: DraftRow): boolean =>
  x.gray === rolloutName && x.action === "publish";

export function DraftState({ draft }: { draft: DraftRow }) {
  const states: Record<DraftRow["state"], [Kind, string]> = {
    pending: ["warns", t("awaiting approval")],
    scheduled: ["person", t("scheduled")],
    published: ["works", startsRollout(draft) ? t("rollout started") : t("published|draft")],
    rejected: ["gone", t("rejected")],
    withdrawn: ["gone", t("withdrawn")],
    failed: ["fails", t("failed")],
  };
  const [kind, word]: [Kind, string] = draft.outdated
    ? ["fails", t("outdated")]
    : states[draft.state];
  return <State kind={kind}>{word}</State>;
}

/** What the draft proposes. */
export function proposalText({ action, gray }: DraftRow): string {
  if (gray === rolloutName)
    return action === "remove" ? t("Stop rollout") : t("Publish to all clients in steps");
  if (action === "remove")
    return gray ? sentence("Stop gray release {0}", tagOf(gray)) : t("Delete configuration");
  if (!gray) return t("Publish to all clients");
  return gray === "beta"
    ? t("Gray release by IP")
    : sentence("Gray release for tag {0}", tagOf(gray));
}
