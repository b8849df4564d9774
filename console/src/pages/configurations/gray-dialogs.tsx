/** What can be done with a gray version: show it to others, publish it to all, or remove it. */
import { useState } from "preact/hooks";
import { requireUnchanged } from "../../api/unchanged";
import { Comparison } from "../../editor/comparison";
import { go, toConfig } from "../../frame/place";
import { say } from "../../parts/dialog";
import { namespaceName } from "../../parts/namespace";
import { plural, sentence, t } from "../../words/language";
import { useNeedsReview } from "../review/model";
import { toPublish, toRemove } from "../review/proposals";
import { AskOrSubmit } from "../review/submit";
import { normalList } from "./addresses";
import { ClientsField, isComplete } from "./audience";
import {
  audienceOf,
  publish,
  removeGray,
  undoGray,
  undoPublish,
  type Audience,
  type OldGray,
  type Publication,
} from "./changes";
import { audienceText, clientsOf, type GrayProps } from "./gray";
import { detailsOf, type Details } from "./model";
import { EndsRollout } from "./rollout-notices";
import { useSyntax } from "./syntax";
import { findGray } from "./versions";

const detailsFor = ({ version }: GrayProps): Details =>
  version ? detailsOf(version) : { type: "text", desc: "", configTags: "", appName: "" };

/** The version as it can be published again. */
const oldGrayOf = (x: GrayProps): OldGray | undefined =>
  x.content
    ? { audience: audienceOf(x.gray), content: x.content, details: detailsFor(x) }
    : undefined;

/** The same text for other clients. Only the addresses can change: a tag is the name of a version. */
export function WidenDialog(props: GrayProps) {
  const { configKey: key, gray, content, state } = props;
  const [audience, choose] = useState<Audience>({ kind: "addresses", clients: gray.clients });
  const name = gray.name;
  const clients = audience.kind === "addresses" ? normalList(audience.clients) : "";
  const next: Publication = {
    key,
    ...content!,
    details: detailsFor(props),
    audience: { kind: "addresses", clients },
    replaces: gray.md5,
  };
  const syntax = useSyntax({ ...next, type: next.details.type });
  const act = async (force: boolean) => {
    if (!clients) return;
    const old = oldGrayOf(props);
    requireUnchanged(key.dataId, gray.clients, (await findGray(key, name))?.clients);
    await publish({ ...next, force });
    say(sentence("The gray version now targets {0}", clients), () =>
      undoGray(key, name, next.content, old),
    );
  };
  return (
    <AskOrSubmit
      proposals={[toPublish(next)]}
      title={sentence("Edit the gray release of {0}", key.dataId)}
      confirm={t("Save")}
      syntax={syntax}
      isReady={isComplete(audience)}
      act={act}
    >
      {audience.kind !== "all" && <ClientsField value={audience} state={state} onChange={choose} />}
    </AskOrSubmit>
  );
}

export function PromoteDialog(props: GrayProps) {
  const { configKey: key, version, gray, content, state } = props;
  const others = state.clients.length - clientsOf(state, gray);
  const needsReview = useNeedsReview([key]);
  const next: Publication = {
    key,
    ...content!,
    details: detailsFor(props),
    audience: { kind: "all" },
    replaces: version?.md5 ?? "",
  };
  const syntax = useSyntax({ ...next, type: next.details.type });
  const act = async (force: boolean) => {
    await publish({ ...next, force });

    // Otherwise, these clients would not see the next version.
    await removeGray(key, gray.name, gray.md5);
    go(toConfig(key.namespace, key.group, key.dataId, "clients"));
    say(sentence("Published {0} to all clients", key.dataId), async () => {
      await undoGray(key, gray.name, undefined, oldGrayOf(props));
      await undoPublish(key, next.content, version);
    });
  };
  return (
    <AskOrSubmit
      proposals={[toPublish(next)]}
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
        next={content!.content}
        type={version?.type ?? "text"}
        oldTitle={t("Current")}
        nextTitle={t("Gray version")}
        isFirst
      />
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
  const { configKey: key, version, gray, content, state } = props;
  const act = async () => {
    await removeGray(key, gray.name, gray.md5);
    const old = oldGrayOf(props);
    say(t("Gray release stopped"), old && (() => undoGray(key, gray.name, undefined, old)));
  };
  return (
    <AskOrSubmit
      proposals={[toRemove(key, gray.name)]}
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
