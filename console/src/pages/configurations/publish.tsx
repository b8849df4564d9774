/** Publishes a draft. It starts with the comparison, so that nobody publishes something unseen. */
import { useMemo, useState } from "preact/hooks";
import { useRead } from "../../api/live";
import type { AllNodes } from "../../api/node";
import { Comparison } from "../../editor/comparison";
import { useKit } from "../../editor/load";
import { optionsFor, quoted, State } from "../../parts/basics";
import { phrase, plural, sentence, t } from "../../words/language";
import { toPublish } from "../review/proposals";
import { AskOrSubmit } from "../review/submit";
import { AudienceFields, isComplete } from "./audience";
import { grayNameOf, type Audience } from "./changes";
import { detailNames } from "./details";
import { writeDraft } from "./drafts";
import { everywhere, stateFields } from "./listeners";
import { mistakeText } from "./mistake-text";
import { detailsOf, type ConfigState, type Details } from "./model";
import { normalAudience, publishDraft, type DraftToPublish } from "./publish-draft";

/** Changes besides the text. */
function DetailChanges({ old, next }: { old: Details; next: Details }) {
  const names: [keyof Details, string][] = [
    ["type", t("Format")],
    ...detailNames().map(([x, title]): [keyof Details, string] => [x, title]),
  ];
  return (
    <>
      {names
        .filter(([x]) => old[x] !== next[x])
        .map(([x, title]) => (
          <p key={x}>
            {phrase(
              "{0}: {1} instead of {2}",
              title,
              <strong>{next[x] || t("nothing")}</strong>,
              <span class="soft">{old[x] || t("nothing")}</span>,
            )}
          </p>
        ))}
    </>
  );
}

export function PublishDialog(props: DraftToPublish) {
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
      title={sentence("Publish {0} in {1}?", key.dataId, key.namespace)}
      confirm={t("Publish")}
      isWide
      isReady={!!kit && !mistake && isComplete(audience) && (!isGray || !!state)}
      act={() => publishDraft({ ...props, message }, audience, state)}
    >
      {mistake && (
        <p role="alert">
          <State kind="fails">{mistakeText(draft.text, mistake)}</State>
        </p>
      )}
      <Comparison
        old={version?.content ?? ""}
        next={draft.text}
        type={draft.details.type}
        oldTitle={
          version
            ? sentence("now, by {0}", version.createUser ?? version.createIp ?? "–")
            : t("nothing yet")
        }
        nextTitle={t("new")}
        isFirst
      />
      {version && !isGray && <DetailChanges old={detailsOf(version)} next={draft.details} />}
      {version && <AudienceFields value={audience} state={state} onChange={choose} />}
      {!isGray && keeping > 0 && (
        <p class="person">
          {sentence("{0} will still see a gray version.", plural(keeping, "client"))}
        </p>
      )}
    </AskOrSubmit>
  );
}
