import { requireUnchanged } from "../../api/unchanged";
import { go, to, toConfig } from "../../frame/place";
import { say } from "../../parts/dialog";
import { sentence } from "../../words/language";
import { toPublish } from "../review/proposals";
import { normalList } from "./addresses";
import {
  audienceOf,
  grayNameOf,
  publish,
  undoGray,
  undoPublish,
  type Audience,
  type OldGray,
  type Target,
} from "./changes";
import { writeDraft, type Draft } from "./drafts";
import type { Everywhere } from "./listeners";
import type { ConfigKey, Version } from "./model";
import { changeRollout, startRollout } from "./rollouts";
import { findGray, readGray, readHistory } from "./versions";

export interface DraftToPublish {
  configKey: ConfigKey;
  /** Where the draft is kept. */
  draftKey: ConfigKey;
  /** The version that the user has seen, if there is one. */
  version: Version | undefined;
  draft: Draft;
  /** For the history. */
  message?: string;
  force?: boolean;
}

/** The audience with its addresses in the form that is stored. */
export const normalAudience = (x: Audience): Audience =>
  x.kind === "addresses" ? { ...x, clients: normalList(x.clients) } : x;

/** Publishes a draft for some clients. Returns the way back. */
async function publishGray(
  { configKey: key, draft, message, force }: DraftToPublish,
  audience: Audience,
  state: Everywhere,
) {
  const name = grayNameOf(audience);
  const replaced = state.grayVersions.find(x => x.name === name);
  requireUnchanged(key.dataId, replaced?.clients, (await findGray(key, name))?.clients);
  const content = replaced && (await readGray(key, name));
  const old: OldGray | undefined = content && {
    audience: audienceOf(replaced),
    content,
    details: draft.details,
  };
  await publish({
    key,
    content: draft.text,
    details: draft.details,
    audience: normalAudience(audience),
    replaces: replaced?.md5 ?? "",
    message,
    force,
  });
  return () => undoGray(key, name, draft.text, old);
}

async function publishToAll({ configKey: key, draft, version, message, force }: DraftToPublish) {
  await publish({
    key,
    content: draft.text,
    details: draft.details,
    audience: { kind: "all" },
    replaces: version?.md5 ?? "",
    message,
    force,
  });
  return () => undoPublish(key, draft.text, version);
}

async function publishInSteps({ configKey: key, draft, version, message, force }: DraftToPublish) {
  const { fields } = toPublish({
    key,
    content: draft.text,
    details: draft.details,
    audience: { kind: "all" },
    replaces: version!.md5,
    force,
  });
  const id = await startRollout(key, { ...fields, message });
  return () => changeRollout(key, id, "stop");
}

/** Publishes a draft, and shows how it reaches the clients. */
export async function publishDraft(
  x: DraftToPublish,
  audience: Target,
  state: Everywhere | undefined,
): Promise<void> {
  const { configKey: key, draftKey, version, draft } = x;
  const isGray = audience.kind !== "all";
  const { isInSteps } = audience;
  const undo = await (isInSteps
    ? publishInSteps(x)
    : isGray
      ? publishGray(x, audience, state!)
      : publishToAll(x));
  writeDraft(draftKey, undefined);
  // It is published, whatever happens to this read.
  const [last] = await readHistory(key, 1).catch(() => []);
  const tab =
    state?.clients.length && !isInSteps ? "clients" : isGray || isInSteps ? "gray" : undefined;
  go(toConfig(key.namespace, key.group, key.dataId, tab));
  say(
    sentence(
      isInSteps
        ? "Started a rollout of {0} (version {1})"
        : isGray
          ? "Published a gray release of {0} (version {1})"
          : "Published {0} (version {1})",
      key.dataId,
      last?.id ?? "–",
    ),
    async () => {
      await undo();
      // The draft comes back as well: it may only need a correction.
      writeDraft(draftKey, draft);
      if (!version) go(to("configurations", draftKey.dataId, { ns: key.namespace }));
      say(sentence("Reverted {0}. Your changes are back in the editor.", key.dataId));
    },
  );
}
