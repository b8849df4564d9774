/** Publishes a draft. It starts with the comparison, so that nobody publishes something unseen. */
import { useMemo, useState } from "preact/hooks";
import { useRead } from "../../api/live";
import type { AllNodes } from "../../api/node";
import { Comparison } from "../../editor/comparison";
import { useKit } from "../../editor/load";
import { Notice, optionsFor, quoted } from "../../parts/basics";
import { openDialog } from "../../parts/dialog";
import { namespaceName } from "../../parts/namespace";
import { plural, sentence, t } from "../../words/language";
import { toPublish } from "../review/proposals";
import { AskOrSubmit } from "../review/submit";
import { AudienceFields, isComplete } from "./audience";
import { grayNameOf, type Audience } from "./changes";
import { DetailChanges } from "./details";
import { isOutdated, writeDraft } from "./drafts";
import { everywhere, stateFields } from "./listeners";
import { MergeDialog } from "./merge";
import { mistakeText } from "./mistake-text";
import { detailsOf, type ConfigState } from "./model";
import { normalAudience, publishDraft, type DraftToPublish } from "./publish-draft";
import { readVersion } from "./versions";

/** A draft that lacks the changes of others has to be merged first. */
export const PublishDialog = (props: DraftToPublish) =>
  isOutdated(props.draft, props.version) ? (
    <MergeDialog {...props} version={props.version!} />
  ) : (
    <Publish {...props} />
  );

/** @returns false if the conflict is not about the version for all clients */
async function offerMerge(props: DraftToPublish): Promise<boolean> {
  const version = await readVersion(props.configKey);
  if (!version || version.md5 === props.version?.md5) return false;
  openDialog(<MergeDialog {...props} version={version} />);
  return true;
}

function Publish(props: DraftToPublish) {
  const { configKey: key, version, draft } = props;
  const { kit } = useKit();
  const [audience, choose] = useState<Audience>({ kind: "all" });
  const [typed, type] = useState("");
  const message = typed.trim();
  const state = everywhere(useRead<AllNodes<ConfigState>>("nacre/admin/configs", stateFields(key)));
  const mistake = useMemo(
    () => kit?.findMistakes(draft.text, draft.details.type).find(x => !x.isWarning),
    [kit, draft],
  );
  const isGray = audience.kind !== "all";
  const keeping = state?.clients.filter(x => x.grayVersion).length ?? 0;
  const replaced = isGray
    ? state?.grayVersions.find(x => x.name === grayNameOf(audience))
    : version;
  const proposal = toPublish({
    key,
    content: draft.text,
    details: draft.details,
    audience: normalAudience(audience),
    replaces: replaced?.md5 ?? "",
  });
  return (
    <AskOrSubmit
      proposals={[proposal]}
      onSubmitted={() => writeDraft(props.draftKey, undefined)}
      onMessage={type}
      command={
        !isGray &&
        `nacre configs publish ${quoted(key.dataId)} FILE${optionsFor(key.namespace, key.group)}${message && ` --message ${quoted(message)}`}`
      }
      title={sentence("Publish {0} in {1}?", key.dataId, namespaceName(key.namespace))}
      confirm={mistake ? t("Publish anyway") : t("Publish")}
      kind={mistake ? "harm" : "main"}
      onConflict={() => offerMerge(props)}
      isWide
      isReady={!!kit && isComplete(audience) && (!isGray || !!state)}
      act={() => publishDraft({ ...props, message }, audience, state)}
    >
      {mistake && (
        <Notice
          kind="warns"
          title={mistakeText(draft.text, mistake)}
          text={t("Applications may fail to read this configuration. Some parsers accept it.")}
        />
      )}
      <Comparison
        old={version?.content ?? ""}
        next={draft.text}
        type={draft.details.type}
        oldTitle={
          version
            ? sentence("Current, by {0}", version.createUser ?? version.createIp ?? "–")
            : t("(empty)")
        }
        nextTitle={t("New")}
        isFirst
      />
      {version && !isGray && <DetailChanges old={detailsOf(version)} next={draft.details} />}
      {version && <AudienceFields value={audience} state={state} onChange={choose} />}
      {!isGray && keeping > 0 && (
        <p class="person">
          {sentence("{0} will stay on a gray version.", plural(keeping, "client"))}
        </p>
      )}
    </AskOrSubmit>
  );
}
