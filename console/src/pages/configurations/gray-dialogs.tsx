/** What can be done with a gray version: show it to others, publish it to all, or remove it. */
import { useState } from "preact/hooks";
import { Comparison } from "../../editor/comparison";
import { go, toConfig } from "../../frame/place";
import { say } from "../../parts/dialog";
import { plural, sentence, t } from "../../words/language";
import { useNeedsReview } from "../review/model";
import { toPublish, toRemove } from "../review/proposals";
import { AskOrSubmit } from "../review/submit";
import { normalList } from "./addresses";
import { ClientsField, isComplete } from "./audience";
import {
  audienceOf,
  grayWayBack,
  publish,
  removeGray,
  wayBack,
  type Audience,
  type OldGray,
  type Publication,
} from "./changes";
import { audienceText, clientsOf, type GrayProps } from "./gray";
import { detailsOf, type Details } from "./model";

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
  const act = async () => {
    if (!clients) return;
    const old = oldGrayOf(props);
    await publish(next);
    say(sentence("The gray version is for {0} now", clients), await grayWayBack(key, name, old));
  };
  return (
    <AskOrSubmit
      proposals={[toPublish(next)]}
      title={sentence("Who sees the gray version of {0}?", key.dataId)}
      confirm={t("Change")}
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
  const act = async () => {
    await publish(next);
    const undo = await wayBack(key, version);
    // Otherwise, these clients would not see the next version.
    await removeGray(key, gray.name);
    go(toConfig(key.namespace, key.group, key.dataId, "clients"));
    say(sentence("Published to all: {0}", key.dataId), async () => {
      await (
        await grayWayBack(key, gray.name, oldGrayOf(props))
      )();
      await undo();
    });
  };
  return (
    <AskOrSubmit
      proposals={[toPublish(next)]}
      title={sentence(
        "Publish the gray version of {0} to all clients in {1}?",
        key.dataId,
        key.namespace,
      )}
      confirm={t("Publish to all")}
      isWide
      act={act}
    >
      <Comparison
        old={version?.content ?? ""}
        next={content!.content}
        type={version?.type ?? "text"}
        oldTitle={t("now, for the others")}
        nextTitle={t("new, for all")}
        isFirst
      />
      <p>
        {sentence(
          needsReview
            ? "{0} get it as well. The gray version stays until you remove it."
            : "{0} get it as well. The gray version ends, because it is the same then.",
          plural(others, "other client"),
        )}
      </p>
    </AskOrSubmit>
  );
}

export function RemoveGrayDialog(props: GrayProps) {
  const { configKey: key, version, gray, content, state } = props;
  const act = async () => {
    await removeGray(key, gray.name);
    const old = oldGrayOf(props);
    say(t("The gray version was removed"), old && (await grayWayBack(key, gray.name, old)));
  };
  return (
    <AskOrSubmit
      proposals={[toRemove(key, gray.name)]}
      title={sentence("Remove the gray version for {0}?", audienceText(gray))}
      confirm={t("Remove")}
      isWide
      act={act}
    >
      <p>
        {sentence("{0} get the published version again.", plural(clientsOf(state, gray), "client"))}
      </p>
      {content && (
        <Comparison
          old={content.content}
          next={version?.content ?? ""}
          type={version?.type ?? "text"}
          oldTitle={t("now, for these clients")}
          nextTitle={t("afterwards")}
          isFirst
        />
      )}
    </AskOrSubmit>
  );
}
