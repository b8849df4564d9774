/** Publishes a draft. It starts with the comparison, so that nobody publishes something unseen. */
import { useState } from "preact/hooks";
import { rolloutName } from "../../api/answers";
import { useRead } from "../../api/live";
import type { AllNodes } from "../../api/node";
import { Comparison } from "../../editor/comparison";
import { optionsFor, quoted } from "../../parts/basics";
import { openDialog } from "../../parts/dialog";
import { namespaceName } from "../../parts/namespace";
import { plural, sentence, t } from "../../words/language";
import { asRollout, toPublish } from "../review/proposals";
import { AskOrSubmit } from "../review/submit";
import { AudienceFields, isComplete } from "./audience";
import { grayNameOf, type Target } from "./changes";
import { DetailChanges } from "./details";
import { isOutdated, writeDraft } from "./drafts";
import { everywhere, stateFields } from "./listeners";
import { MergeDialog } from "./merge";
import { detailsOf, type ConfigState } from "./model";
import { normalAudience, publishDraft, type DraftToPublish } from "./publish-draft";
import { EndsRollout } from "./rollout-notices";
import { useSyntax } from "./syntax";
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
  const [audience, choose] = useState<Target>({ kind: "all" });
  const [typed, type] = useState("");
  const message = typed.trim();
  const state = everywhere(useRead<AllNodes<ConfigState>>("nacre/admin/configs", stateFields(key)));
  const syntax = useSyntax({ key, content: draft.text, type: draft.details.type });
  const { isInSteps } = audience;
  const isUnchanged = draft.text === version?.content;
  const hasRollout = !!state?.grayVersions.some(x => x.name === rolloutName);
  const isGray = audience.kind !== "all";
  const keeping =
    state?.clients.filter(x => x.grayVersion && (isUnchanged || x.grayVersion !== rolloutName))
      .length ?? 0;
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
      proposals={[isInSteps ? asRollout(proposal) : proposal]}
      syntax={syntax}
      onSubmitted={() => writeDraft(props.draftKey, undefined)}
      onMessage={type}
      command={
        !isGray &&
        !isInSteps &&
        `nacre configs publish ${quoted(key.dataId)} FILE${optionsFor(key.namespace, key.group)}${message && ` --message ${quoted(message)}`}`
      }
      title={sentence("Publish {0} in {1}?", key.dataId, namespaceName(key.namespace))}
      confirm={isInSteps ? t("Start rollout") : t("Publish")}
      onConflict={() => offerMerge(props)}
      isWide
      isReady={isComplete(audience) && (!isGray || !!state)}
      act={force => publishDraft({ ...props, message, force }, audience, state)}
    >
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
      {version && (
        <AudienceFields
          value={audience}
          state={state}
          hasSteps={!isUnchanged && !hasRollout}
          onChange={choose}
        />
      )}
      {!isGray && !isInSteps && <EndsRollout keys={[key]} staysOpen={isUnchanged} />}
      {!isGray && keeping > 0 && (
        <p class="person">
          {sentence("{0} will stay on a gray version.", plural(keeping, "client"))}
        </p>
      )}
    </AskOrSubmit>
  );
}
