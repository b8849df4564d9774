/** What can be done with a gray version: show it to others, publish it to all, or remove it. */
import { useState } from "preact/hooks";
import type { Fields } from "../../api/node";
import { Comparison } from "../../editor/comparison";
import { go, toConfig } from "../../frame/place";
import { say } from "../../parts/dialog";
import { namespaceName } from "../../parts/namespace";
import { plural, sentence, t } from "../../words/language";
import { useNeedsReview } from "../review/model";
import { detailFields, type Proposal } from "../review/proposals";
import { AskOrSubmit } from "../review/submit";
import { normalList } from "./addresses";
import { ClientsField, isComplete } from "./audience";
import { Ended, make, undoOf, type Audience } from "./changes";
import { DetailChanges } from "./details";
import { audienceText, clientsOf, type GrayProps } from "./gray";
import { detailsIn, detailsOf } from "./model";
import { EndsRollout } from "./rollout-notices";
import { useSyntax } from "./syntax";
import { findGray, readGray, readVersion } from "./versions";

/** What a dialog shows. It only changes after a conflict, so that nobody confirms something else. */
function useShown(first: GrayProps) {
  const [shown, show] = useState(first);
  const {
    configKey: key,
    gray: { name },
  } = first;
  const showNew = async () => {
    const reads = [readVersion(key), findGray(key, name), readGray(key, name)] as const;
    const [version, gray, content] = await Promise.all(reads);
    if (!gray)
      throw new Ended(key, t("This gray release has already ended, so nothing was changed."));
    if (gray.md5 !== content?.md5) return false;
    show({ ...first, version, gray, content });
    return true;
  };
  return { ...shown, showNew };
}

/** The same text for other clients. Only the addresses can change: a tag is the name of a version. */
export function WidenDialog(props: GrayProps) {
  const { configKey: key, gray, content, state, showNew } = useShown(props);
  const [audience, choose] = useState<Audience>({ kind: "addresses", clients: gray.clients });
  const clients = audience.kind === "addresses" ? normalList(audience.clients) : "";
  const fields = { content: content!.content, encryptedDataKey: content!.encryptedDataKey };
  const proposal = { key, fields: { ...fields, betaIps: clients }, versions: [], gray: [gray] };
  const { type } = detailsIn(gray.details);
  const syntax = useSyntax({ key, ...fields, type });
  const act = async (more: Fields) => {
    const made = await make("configs/publish", proposal, more);
    say(sentence("The gray version now targets {0}", clients), undoOf(made));
  };
  return (
    <AskOrSubmit
      proposals={[proposal]}
      onConflict={showNew}
      isWide={gray.md5 !== props.gray.md5}
      title={sentence("Edit the gray release of {0}", key.dataId)}
      confirm={t("Save")}
      syntax={syntax}
      isReady={isComplete(audience)}
      act={act}
    >
      {gray.md5 !== props.gray.md5 && (
        <Comparison
          old={props.content!.content}
          next={fields.content}
          type={type}
          oldTitle={t("When you started")}
          nextTitle={t("Gray version")}
        />
      )}
      <DetailChanges
        old={{ ...props.gray.details, clients: props.gray.clients }}
        next={{ ...gray.details, clients: gray.clients }}
      />
      {audience.kind !== "all" && <ClientsField value={audience} state={state} onChange={choose} />}
    </AskOrSubmit>
  );
}

export function PromoteDialog(props: GrayProps) {
  const { configKey: key, version, gray, content, state, showNew } = useShown(props);
  const others = state.clients.length - clientsOf(state, gray);
  const needsReview = useNeedsReview([key]);
  const details = detailsIn(gray.details);
  const next = { content: content!.content, encryptedDataKey: content!.encryptedDataKey };
  const seen = { key, versions: [version?.version], gray: [gray] };
  const syntax = useSyntax({ key, ...next, type: details.type });
  const act = async (more: Fields) => {
    const made = await make("configs/promote", { ...seen, fields: { grayName: gray.name } }, more);
    go(toConfig(key.namespace, key.group, key.dataId, "clients"));
    say(sentence("Published {0} to all clients", key.dataId), undoOf(made));
  };
  return (
    <AskOrSubmit
      proposals={[{ ...seen, fields: { ...gray.details, ...detailFields(details), ...next } }]}
      onConflict={showNew}
      title={sentence(
        "Publish the gray version of {0} to all clients in {1}?",
        key.dataId,
        namespaceName(key.namespace),
      )}
      confirm={t("Publish to all")}
      syntax={syntax}
      isWide
      act={act}
    >
      <Comparison
        old={version?.content ?? ""}
        next={next.content}
        type={details.type}
        oldTitle={t("Current")}
        nextTitle={t("Gray version")}
        isFirst
      />
      {version && <DetailChanges old={detailsOf(version)} next={details} />}
      <EndsRollout keys={[key]} staysOpen={!!needsReview && next.content === version?.content} />
      <p>
        {sentence(
          needsReview
            ? "{0} will get this version. The gray release continues until you stop it."
            : "{0} will get this version, and the gray release ends.",
          plural(others, "other client"),
        )}
      </p>
    </AskOrSubmit>
  );
}

export function RemoveGrayDialog(props: GrayProps) {
  const { configKey: key, version, gray, content, state, showNew } = useShown(props);
  const fields = { grayName: gray.name };
  const proposal: Proposal = { key, fields, versions: [], gray: [gray], action: "remove" };
  const act = async () => say(t("Gray release stopped"), undoOf(await make("remove", proposal)));
  return (
    <AskOrSubmit
      proposals={[proposal]}
      onConflict={showNew}
      title={sentence("Stop the gray release for {0}?", audienceText(gray))}
      confirm={t("Stop gray release")}
      isWide
      act={act}
    >
      <p>
        {sentence(
          "{0} will return to the published version.",
          plural(clientsOf(state, gray), "client"),
        )}
      </p>
      {content && (
        <Comparison
          old={content.content}
          next={version?.content ?? ""}
          type={version?.type ?? "text"}
          oldTitle={t("Gray version")}
          nextTitle={t("Published version")}
          isFirst
        />
      )}
    </AskOrSubmit>
  );
}
