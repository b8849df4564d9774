/** The content of a configuration in the editor, with a draft and its way to the clients. */
import { useMemo, useRef, useState } from "preact/hooks";
import { checkedMax } from "../../editor/load";
import type { Mistake } from "../../editor/mistakes/mistake";
import { TextEditor } from "../../editor/text-editor";
import { Act, useStuck } from "../../parts/act";
import { Button, classes, LinkButton, Notice, State } from "../../parts/basics";
import { openDialog } from "../../parts/dialog";
import { bytes, sentence, t } from "../../words/language";
import { useNeedsReview } from "../review/model";
import { useSettled } from "../services/hooks";
import { DetailFields, FormatField } from "./details";
import { discardDraft } from "./discard";
import { isOutdated, useDraft, type Editing } from "./drafts";
import { mistakeText } from "./mistake-text";
import { authorOf, isEncrypted, typeByName, type ConfigKey, type Version } from "./model";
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

/** Browsers store a few megabytes, and a draft also contains the text that it started from. */
const storedMax = 1_000_000;

/** Counting the bytes of a long text takes too long for each key that is pressed. */
function Size({ text }: { text: string }) {
  const settled = useSettled(text);
  return <span>{useMemo(() => bytes(new TextEncoder().encode(settled).length), [settled])}</span>;
}

/** What is wrong, or that nothing is. */
function Report({
  text,
  mistakes,
  onShow,
}: {
  text: string;
  /** Undefined until the text has been checked. */
  mistakes: Mistake[] | undefined;
  onShow: (at: number) => void;
}) {
  if (!mistakes) return null;
  const first = mistakes.find(x => !x.isWarning) ?? mistakes[0];
  if (!text.trim()) return <State kind="gone">{t("Empty")}</State>;
  if (!first && text.length > checkedMax)
    return <State kind="idle">{t("Large files are validated when you publish")}</State>;
  if (!first) return <State kind="works">{t("No errors")}</State>;
  return (
    <State kind="warns">
      <LinkButton onClick={() => onShow(first.from)}>
        {mistakeText(text.replace(/\r\n/g, "\n"), first)}
      </LinkButton>
    </State>
  );
}

function noteOf({ canChange, obstacle, version }: Props, editing: Editing, stuck: string): string {
  if (!canChange) return t("You have read-only access to this configuration.");
  if (stuck) return `${stuck}. ${t("You can still edit.")}`;
  if (!editing.isDraft && version)
    return t(
      "You will review the differences before publishing. Press Escape, then Tab to leave the editor.",
    );
  if (obstacle) return obstacle;
  if (editing.current.text.length > storedMax)
    return t("This text may be too large to survive a reload. Publish it before you leave.");

  return t("Unsaved changes are kept while this tab is open.");
}

const Encrypted = () => (
  <div class="effect">
    <p class="strong">{t("This configuration is encrypted by its clients.")}</p>
    <p>
      {t(
        "You are viewing the encrypted content. To change it, use an SDK with the encryption plugin.",
      )}
    </p>
  </div>
);

const Outdated = ({ version, onMerge }: { version: Version; onMerge: () => void }) => (
  <Notice
    kind="person"
    title={sentence(
      "{0} published a new version while you were editing.",
      authorOf(version.createUser, version.createIp),
    )}
    text={t("Merge it with your changes before you publish.")}
    action={
      <Button kind="main" onClick={onMerge}>
        {t("Merge…")}
      </Button>
    }
  />
);

export function ContentPart(props: Props) {
  const { configKey: key, draftKey = key, version, canChange, obstacle } = props;
  const stuck = useStuck();
  const needsReview = useNeedsReview([key]);
  const editing = useDraft(draftKey, version, props.type ?? typeByName(key.dataId));
  const { text, details } = editing.current;
  const [mistakes, setMistakes] = useState<Mistake[]>();
  const goTo = useRef<(position: number) => void>(() => undefined);
  const isLocked = isEncrypted(key.dataId, version?.encryptedDataKey);
  const [isFull, setFull] = useState(false);
  const needsMerge = isOutdated(editing.current, version);

  const publish = () =>
    openDialog(
      <PublishDialog {...{ configKey: key, draftKey, version }} draft={editing.current} />,
    );

  return (
    <section class="stack">
      {isLocked && <Encrypted />}
      <div class={classes("stack", isFull && "full-screen")}>
        {needsMerge && <Outdated version={version!} onMerge={publish} />}
        <div class="editor">
          <div class="bar">
            <span role="status">
              {!isLocked && (
                <Report text={text} mistakes={mistakes} onShow={x => goTo.current(x)} />
              )}
            </span>
            <span class="grow" />
            <Size text={text} />
            <FormatField
              value={details.type}
              isReadOnly={!canChange || isLocked}
              onChange={type => editing.change({ details: { ...details, type } })}
            />
            <Button kind="tiny" onClick={() => setFull(!isFull)}>
              {isFull ? t("Exit full screen") : t("Full screen")}
            </Button>
            {editing.isDraft && canChange && (
              <Button kind="tiny" onClick={() => discardDraft(draftKey)}>
                {t("Discard changes")}
              </Button>
            )}
            {canChange && !isLocked && (
              <Act
                kind="tiny main"
                disabled={!editing.isDraft || !text.trim() || needsMerge || !!obstacle}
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
      </div>
      <p class="soft">{!isLocked && noteOf(props, editing, stuck)}</p>
      {canChange && !isLocked && (
        <DetailFields value={details} onChange={x => editing.change({ details: x })} />
      )}
    </section>
  );
}
