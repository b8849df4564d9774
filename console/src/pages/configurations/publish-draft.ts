import { rolloutsPath } from "../../api/answers";
import type { Fields } from "../../api/node";
import { go, to, toConfig } from "../../frame/place";
import { say } from "../../parts/dialog";
import { sentence } from "../../words/language";
import type { Proposal } from "../review/proposals";
import { make, sendSeen, undoOf, type Target } from "./changes";
import { writeDraft, type Draft } from "./drafts";
import type { Everywhere } from "./listeners";
import type { ConfigKey, Version } from "./model";
import { changeRollout } from "./rollouts";

export interface DraftToPublish {
  configKey: ConfigKey;
  /** Where the draft is kept. */
  draftKey: ConfigKey;
  /** The version that the user has seen, if there is one. */
  version: Version | undefined;
  draft: Draft;
}

async function start(proposal: Proposal, more: Fields) {
  if (proposal.action !== "rollout") {
    const made = await make("configs/publish", proposal, more);
    return { change: made.change, undo: undoOf(made) };
  }
  const { id } = (await sendSeen<{ id: number }>("POST", rolloutsPath, proposal, more)).value;
  return { change: id, undo: () => changeRollout(proposal.key, id, "stop") };
}

/** Publishes a draft, and shows how it reaches the clients. */
export async function publishDraft(
  { configKey: key, draftKey, version, draft }: DraftToPublish,
  proposal: Proposal,
  more: Fields,
  { kind, isInSteps }: Target,
  state: Everywhere | undefined,
): Promise<void> {
  const isGray = kind !== "all";
  const { change, undo } = await start(proposal, more);
  writeDraft(draftKey, undefined);
  const tab =
    state?.clients.length && !isInSteps ? "clients" : isGray || isInSteps ? "gray" : undefined;
  go(toConfig(key.namespace, key.group, key.dataId, tab));
  if (!change) return say(sentence("Published {0}", key.dataId));
  const revert = async () => {
    await undo!();
    // The draft comes back as well: it may only need a correction.
    writeDraft(draftKey, draft);
    if (!version) go(to("configurations", draftKey.dataId, { ns: key.namespace }));
    say(sentence("Reverted {0}. Your changes are back in the editor.", key.dataId));
  };
  say(
    sentence(
      isInSteps
        ? "Started a rollout of {0} (version {1})"
        : isGray
          ? "Published a gray release of {0} (version {1})"
          : "Published {0} (version {1})",
      key.dataId,
      String(change),
    ),
    undo && revert,
  );
}
