/** The content of a configuration in the editor, with a draft and its way to the clients. */
import { useRef, useState } from "preact/hooks";
import { checkedMax } from "../../editor/load";
import type { Mistake } from "../../editor/mistakes/mistake";
import { TextEditor } from "../../editor/text-editor";
import { Act, useStuck } from "../../parts/act";
import { Button, LinkButton, Notice, State } from "../../parts/basics";
import { openDialog } from "../../parts/dialog";
import { bytes, sentence, t } from "../../words/language";
import { useNeedsReview } from "../review/model";
import { DetailFields, FormatField } from "./details";
import { discardDraft } from "./discard";
import { useDraft, type Editing } from "./drafts";
import { MergeDialog } from "./merge";
import { mistakeText } from "./mistake-text";
import { isEncrypted, typeByName, type ConfigKey, type Version } from "./model";
import { PublishDialog } from "./publish";

interface Props {
  configKey: ConfigKey;
  /** Undefined if there is none yet. */
  version: Version | undefined;
  canChange: boolean;
  /** Where the draft is kept, if the name can still change. */
  draftKey?: ConfigKey;
  /** The format of a new configuration. */
  type?: string;
  /** Why it can't be published yet. */
  obstacle?: string;
}

const size = (text: string): number => new TextEncoder().encode(text).length;

/** What is wrong, or that nothing is. */
function Report({
  text,
  mistakes,
  onShow,
}: {
  text: string;
  mistakes: Mistake[];
  onShow: (at: number) => void;
}) {
  const first = mistakes.find(x => !x.isWarning) ?? mistakes[0];
  if (!text.trim()) return <State kind="gone">{t("Empty")}</State>;
  if (!first && text.length > checkedMax)
    return <State kind="idle">{t("Long texts are checked when you publish them")}</State>;
  if (!first) return <State kind="works">{t("No mistakes found")}</State>;
  return (
    <State kind={first.isWarning ? "warns" : "fails"}>
      <LinkButton onClick={() => onShow(first.from)}>
        {mistakeText(text.replace(/\r\n/g, "\n"), first)}
      </LinkButton>
    </State>
  );
}

function noteOf(
  { canChange, obstacle, version }: Props,
  editing: Editing,
  stuck: string,
  hasMistake: boolean,
): string {
  if (!canChange) return t("You may read this configuration, but not change it.");
  if (stuck) return `${stuck}. ${t("You can write a draft.")}`;
  if (!editing.isDraft && version)
    return t(
      "You see all differences before anything is published. Escape, then Tab leaves the editor.",
    );
  if (obstacle) return obstacle;
  if (hasMistake) return t("Correct the mistake to publish this.");
  return t("Your draft stays here while you look at other pages.");
}

const Encrypted = () => (
  <div class="effect">
    <p class="strong">{t("The clients encrypt this configuration themselves.")}</p>
    <p>
      {t(
        "You see it as it is stored. A text that is typed here could not be decrypted, so change it with an SDK that encrypts.",
      )}
    </p>
  </div>
);

/** Somebody else was faster. */
function Outdated({
  configKey,
  version,
  editing,
}: {
  configKey: ConfigKey;
  version: Version;
  editing: Editing;
}) {
  const { current, change } = editing;
  const merge = () =>
    openDialog(<MergeDialog {...{ configKey, version }} draft={current} onMerge={change} />);
  return (
    <Notice
      kind="person"
      title={sentence(
        "{0} has published another version since you started this draft.",
        version.createUser ?? version.createIp ?? t("Somebody"),
      )}
      text={t("Your draft doesn't contain these changes yet.")}
      action={<Button onClick={merge}>{t("Compare…")}</Button>}
    />
  );
}

export function ContentPart(props: Props) {
  const { configKey: key, draftKey = key, version, canChange, obstacle } = props;
  const stuck = useStuck();
  const needsReview = useNeedsReview([key]);
  const editing = useDraft(draftKey, version, props.type ?? typeByName(key.dataId));
  const { text, details } = editing.current;
  const [mistakes, setMistakes] = useState<Mistake[]>([]);
  const goTo = useRef<(position: number) => void>(() => undefined);
  const isLocked = isEncrypted(key.dataId, version?.encryptedDataKey);
  const hasMistake = mistakes.some(x => !x.isWarning);

  const publish = () =>
    openDialog(
      <PublishDialog {...{ configKey: key, draftKey, version }} draft={editing.current} />,
    );

  return (
    <section class="stack">
      {isLocked && <Encrypted />}
      {editing.isOutdated && version && (
        <Outdated configKey={key} version={version} editing={editing} />
      )}
      <div class="editor">
        <div class="bar">
          <span role="status">
            <Report text={text} mistakes={mistakes} onShow={x => goTo.current(x)} />
          </span>
          <span class="grow" />
          <span>{bytes(size(text))}</span>
          <FormatField
            value={details.type}
            isReadOnly={!canChange || isLocked}
            onChange={type => editing.change({ details: { ...details, type } })}
          />
          {editing.isDraft && canChange && (
            <Button kind="tiny" onClick={() => discardDraft(draftKey)}>
              {t("Discard the draft")}
            </Button>
          )}
          {canChange && !isLocked && (
            <Act
              kind="tiny main"
              disabled={!editing.isDraft || !text.trim() || hasMistake || !!obstacle}
              onClick={publish}
            >
              {needsReview ? t("Submit for review…") : t("Publish…")}
            </Act>
          )}
        </div>
        <TextEditor
          text={text}
          type={details.type}
          label={sentence("Content of {0}", key.dataId)}
          isReadOnly={!canChange || isLocked}
          onChange={x => editing.change({ text: x })}
          onMistakes={setMistakes}
          onReady={f => (goTo.current = f)}
        />
      </div>
      <p class="soft">{!isLocked && noteOf(props, editing, stuck, hasMistake)}</p>
      {canChange && !isLocked && (
        <DetailFields value={details} onChange={x => editing.change({ details: x })} />
      )}
    </section>
  );
}
