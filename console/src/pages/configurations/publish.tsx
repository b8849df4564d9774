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
import { detailFields, type Proposal } from "../review/proposals";
import { AskOrSubmit } from "../review/submit";
import { normalList } from "./addresses";
import { AudienceFields, isComplete } from "./audience";
import { grayNameOf, type Target } from "./changes";
import { DetailChanges } from "./details";
import { isOutdated, writeDraft } from "./drafts";
import { everywhere, stateFields } from "./listeners";
import { MergeDialog } from "./merge";
import { detailsOf, type ConfigState } from "./model";
import { publishDraft, type DraftToPublish } from "./publish-draft";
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

function Publish(props: DraftToPublish) {
  const { configKey: key, draft } = props;
  const [version, show] = useState(props.version);
  const [audience, choose] = useState<Target>(draft.entered?.audience ?? { kind: "all" });
  const [typed, type] = useState(draft.entered?.message ?? "");
  const message = typed.trim();
  const known = useRead<AllNodes<ConfigState>>("nacre/admin/configs", stateFields(key));
  const state = everywhere(known);
  const syntax = useSyntax({ key, content: draft.text, type: draft.details.type });
  const { isInSteps } = audience;
  const isUnchanged = draft.text === version?.content;
  const hasRollout = !!state?.grayVersions.some(x => x.name === rolloutName);
  const isGray = audience.kind !== "all";
  const keeping =
    state?.clients.filter(x => x.grayVersion && (isUnchanged || x.grayVersion !== rolloutName))
      .length ?? 0;
  const proposal: Proposal = {
    key,
    fields: {
      content: draft.text,
      ...detailFields(draft.details),
      ...(audience.kind === "tag" && { tag: audience.tag }),
      ...(audience.kind === "addresses" && { betaIps: normalList(audience.clients) }),
    },
    versions: [version?.version],
    gray: state?.grayVersions.filter(x => x.name === grayNameOf(audience)) ?? [],
    action: isInSteps ? "rollout" : undefined,
  };
  const showNew = async () => {
    const now = await readVersion(key);
    const kept = { ...draft, entered: { audience, message } };
    if (isOutdated(draft, now)) openDialog(<MergeDialog {...props} draft={kept} version={now!} />);
    else show(now);
    known.again();
    return true;
  };
  return (
    <AskOrSubmit
      proposals={[proposal]}
      syntax={syntax}
      onSubmitted={() => writeDraft(props.draftKey, undefined)}
      typed={[typed, type]}
      command={
        !isGray &&
        !isInSteps &&
        `nacre configs publish ${quoted(key.dataId)} FILE${optionsFor(key.namespace, key.group)}${message && ` --message ${quoted(message)}`}`
      }
      title={sentence("Publish {0} in {1}?", key.dataId, namespaceName(key.namespace))}
      confirm={isInSteps ? t("Start rollout") : t("Publish")}
      onConflict={showNew}
      isWide
      isReady={isComplete(audience) && (!isGray || !!state)}
      act={more => publishDraft({ ...props, version }, proposal, more, audience, state)}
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
      {version && <DetailChanges old={detailsOf(version)} next={draft.details} />}
      {props.version && (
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
