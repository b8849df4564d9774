/** One configuration in two namespaces: key by key, or line by line. */
import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import { useLive } from "../../api/live";
import { useMe } from "../../api/me";
import { Comparison } from "../../editor/comparison";
import { useKit } from "../../editor/load";
import { toConfig } from "../../frame/place";
import { Act } from "../../parts/act";
import { Button, Choice, Head, optionsFor, quoted, Terminal } from "../../parts/basics";
import { openDialog, say } from "../../parts/dialog";
import { Namespace, namespaceName } from "../../parts/namespace";
import { Waiting } from "../../parts/waiting";
import { phrase, plural, sentence, t } from "../../words/language";
import { toCompare } from "./compare";
import { KeyTable, statesOf, type KeyState } from "./compare-keys";
import { discardDraft } from "./discard";
import { useDraft } from "./drafts";
import { isEncrypted, versionFields, type ConfigKey, type Version } from "./model";
import { PublishDialog } from "./publish";
import { mayChange } from "./rights";

/** A namespace as a link to its version. */
const Place = ({ of: x }: { of: ConfigKey }) => (
  <a href={toConfig(x.namespace, x.group, x.dataId)}>
    <Namespace id={x.namespace} />
  </a>
);

function useVersion(key: ConfigKey) {
  const known = useLive<Version>("v3/console/cs/config", versionFields(key));
  const isMissing = known.refusal?.status === 404;
  return { known, isMissing, version: isMissing ? undefined : known.answer };
}

interface Sides {
  left: ConfigKey;
  right: ConfigKey;
}

/** Both versions, and the draft for the left one. */
function useBoth({ left, right }: Sides) {
  const { kit } = useKit();
  const [a, b] = [useVersion(left), useVersion(right)];
  const editing = useDraft(left, a.version);
  const published = a.version?.content ?? "";
  const other = b.version?.content ?? "";
  const { text, details } = editing.current;
  const areThere = !!a.version && !!b.version;
  const keys = kit && areThere && statesOf(kit, published, text, other, details.type);
  return { a, b, kit, editing, published, other, areThere, keys: keys || undefined };
}

type Both = ReturnType<typeof useBoth>;

function answerOf({ left, right }: Sides, { a, b, published, other, areThere, keys }: Both) {
  const only = a.isMissing ? right : b.isMissing ? left : undefined;
  if (a.isMissing && b.isMissing) return t("Neither namespace has this configuration.");
  if (only) return phrase("It only exists in {0}.", <Place of={only} />);
  if (!areThere) return undefined;
  const places = [<Place of={left} />, <Place of={right} />];
  if (published === other)
    return phrase("{0} in {1} and {2}.", <span class="works">{t("Identical")}</span>, ...places);
  const count = keys?.filter(x => x.state !== "equal").length;
  if (count === 0)
    return phrase("{0} and {1} have the same values. Only the formatting differs.", ...places);
  const what = count ? plural(count, "key differs", "keys differ") : t("The content differs");
  return phrase("{0} between {1} and {2}.", <span class="warns">{what}</span>, ...places);
}

export function CompareOne({ sides, ...keysOfSides }: Sides & { sides: ComponentChildren }) {
  const { left, right } = keysOfSides;
  const me = useMe();
  const both = useBoth(keysOfSides);
  const { a, b, kit, keys, editing, other } = both;
  const [isAll, showAll] = useState(false);
  const place = useRef<HTMLDivElement>(null);
  const canChange =
    mayChange(me, left) && !!a.version && !isEncrypted(left.dataId, a.version.encryptedDataKey);

  const take = (x: KeyState, at: number) => {
    const { text, details } = editing.current;
    const next = kit!.takeKey(text, other, x.path, details.type);
    if (next === undefined) return say(sentence("Use the editor to change {0}.", x.name));
    editing.change({ text: next });
    // The pressed button is gone.
    requestAnimationFrame(() => {
      const buttons = place.current?.querySelectorAll<HTMLElement>("tbody button");
      (buttons?.[at] ?? place.current?.querySelector<HTMLElement>(".chosen .main"))?.focus();
    });
  };
  const getFrom = (x: ConfigKey) =>
    `<(nacre configs get ${quoted(x.dataId)}${optionsFor(x.namespace, x.group)})`;
  return (
    <>
      <Head
        crumbs={[
          <a href={toCompare(left.namespace, right.namespace)}>{t("Compare namespaces")}</a>,
          left.group,
        ]}
        title={left.dataId}
        answer={answerOf(keysOfSides, both)}
      />
      <div class="stack" ref={place}>
        <div class="row filters">
          {sides}
          {keys && <ShownKeys isAll={isAll} onChange={showAll} />}
        </div>
        {!a.version && !a.isMissing && <Waiting of={a.known} />}
        {!b.version && !b.isMissing && <Waiting of={b.known} />}
        {keys && (
          <KeyTable
            rows={keys.filter(x => isAll || x.state !== "equal")}
            left={namespaceName(left.namespace)}
            right={namespaceName(right.namespace)}
            onTake={canChange ? take : undefined}
          />
        )}
        {!keys?.some(x => x.state !== "equal") && (
          <Texts {...keysOfSides} both={both} canChange={canChange} />
        )}
        {editing.isDraft && canChange && <DraftBar configKey={left} both={both} />}
      </div>
      <Terminal commands={[`diff ${getFrom(left)} ${getFrom(right)}`]} />
    </>
  );
}

const ShownKeys = ({ isAll, onChange }: { isAll: boolean; onChange: (x: boolean) => void }) => (
  <Choice
    legend={t("Show")}
    hideLegend
    value={isAll ? "all" : "some"}
    options={[
      ["some", t("Differences")],
      ["all", t("All keys")],
    ]}
    onChange={x => onChange(x === "all")}
  />
);

/** The comparison of texts that have no keys, or the same values. */
function Texts({ left, right, both, canChange }: Sides & { both: Both; canChange: boolean }) {
  const { kit, areThere, editing, other } = both;
  const { text, details } = editing.current;
  if (!kit || !areThere || text === other) return null;
  return (
    <>
      <Comparison
        old={text}
        next={other}
        type={details.type}
        oldTitle={
          editing.isDraft ? (
            sentence("{0}, with your changes", namespaceName(left.namespace))
          ) : (
            <Namespace id={left.namespace} />
          )
        }
        nextTitle={<Namespace id={right.namespace} />}
      />
      {canChange && (
        <div>
          <Button onClick={() => editing.change({ text: other })}>
            {sentence(
              "Use the content of {0} for {1}",
              namespaceName(right.namespace),
              namespaceName(left.namespace),
            )}
          </Button>
        </div>
      )}
    </>
  );
}

function DraftBar({ configKey, both }: { configKey: ConfigKey; both: Both }) {
  const { a, keys, editing } = both;
  const taken = keys?.filter(x => x.state === "taken").length ?? 0;
  const props = { configKey, draftKey: configKey, version: a.version, draft: editing.current };
  return (
    <div class="chosen">
      <span class="strong grow" role="status">
        {taken > 0
          ? sentence(
              "{0} changed for {1}, not published yet",
              plural(taken, "key"),
              namespaceName(configKey.namespace),
            )
          : sentence("Unsaved changes for {0}", namespaceName(configKey.namespace))}
      </span>
      <Button onClick={() => discardDraft(configKey)}>{t("Discard")}</Button>
      <Act kind="main" onClick={() => openDialog(<PublishDialog {...props} />)}>
        {t("Publish…")}
      </Act>
    </div>
  );
}
