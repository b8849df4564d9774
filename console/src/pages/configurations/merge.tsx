/** Merges unsaved changes with the version that somebody else has published in the meantime. */
import { useMemo, useState } from "preact/hooks";
import { Comparison } from "../../editor/comparison";
import { useComparison } from "../../editor/load";
import type { Hunk } from "../../editor/merge";
import { go, toConfig } from "../../frame/place";
import { Choice } from "../../parts/basics";
import { Ask, say } from "../../parts/dialog";
import { plural, sentence, t } from "../../words/language";
import { DetailChanges, detailTitle } from "./details";
import { contentOf, writeDraft, type Draft } from "./drafts";
import { authorOf, fullName, type ConfigKey, type Details, type Version } from "./model";

type Decision = "mine" | "theirs" | "both" | "";

/** By the position of a hunk, or the name of a detail. */
type Decisions = Record<number | string, Decision>;

function linesOf(x: Hunk, decision: Decision = ""): string[] {
  if ("lines" in x) return x.lines;
  return decision === "mine" ? x.mine : decision === "both" ? [...x.theirs, ...x.mine] : x.theirs;
}

/** Merges each detail like a line. Without a base, each difference is a conflict. */
function mergeDetails({ details: mine, base }: Draft, theirs: Details, decisions: Decisions) {
  const own = (Object.keys(theirs) as (keyof Details)[]).filter(
    x => mine[x] !== theirs[x] && mine[x] !== base?.details[x],
  );
  const disputed = own.filter(x => theirs[x] !== base?.details[x]);
  const details = { ...theirs };
  for (const x of own) if (!disputed.includes(x) || decisions[x] === "mine") details[x] = mine[x];
  const linesIn = (x: string) => (x ? [x] : []);
  return {
    details,
    disputed: disputed.map(at => ({ at, mine: linesIn(mine[at]), theirs: linesIn(theirs[at]) })),
  };
}

const Lines = ({ title, lines }: { title: string; lines: string[] }) => (
  <div>
    <h3>{title}</h3>
    <pre class="code lines">{lines.length > 0 ? lines.join("\n") : t("(deleted)")}</pre>
  </div>
);

export function MergeDialog({
  configKey: key,
  draftKey,
  version,
  draft,
}: {
  configKey: ConfigKey;
  draftKey: ConfigKey;
  version: Version;
  draft: Draft;
}) {
  const { kit } = useComparison();
  const hunks = useMemo(
    () => kit?.mergeTexts(draft.base?.text, draft.text, version.content),
    [kit],
  );
  const [decisions, decide] = useState<Decisions>({});
  const base = contentOf(version);
  const { details, disputed } = mergeDetails(draft, base.details, decisions);
  const inText = (hunks ?? []).flatMap((x, at) => ("lines" in x ? [] : [{ ...x, at }]));
  const conflicts = [...inText, ...disputed];
  const text = (hunks ?? []).flatMap((x, at) => linesOf(x, decisions[at])).join("\n");
  const isResolved = !!hunks && conflicts.every(x => decisions[x.at]);
  const author = authorOf(version.createUser, version.createIp);
  const act = () => {
    writeDraft(draftKey, undefined);
    writeDraft(key, { text, details, base, entered: draft.entered });
    if (fullName(draftKey) !== fullName(key)) go(toConfig(key.namespace, key.group, key.dataId));
    say(t("Merged. Your changes are not published yet."));
    return Promise.resolve();
  };
  return (
    <Ask
      title={sentence("Merge your changes to {0}", key.dataId)}
      confirm={t("Merge")}
      isWide
      isReady={isResolved}
      act={act}
    >
      <p>
        {sentence("{0} published a new version while you were editing.", author)}{" "}
        {hunks &&
          (conflicts.length > 0 ? (
            <strong>{sentence("Resolve {0}.", plural(conflicts.length, "conflict"))}</strong>
          ) : (
            t("There are no conflicts.")
          ))}
      </p>
      {draft.base && draft.base.text !== base.text && (
        <Comparison
          old={draft.base.text}
          next={base.text}
          type={base.details.type}
          oldTitle={t("When you started")}
          nextTitle={sentence("Published by {0}", author)}
        />
      )}
      {draft.base && <DetailChanges old={draft.base.details} next={base.details} />}
      {conflicts.map((x, i) => (
        <div key={x.at} class="effect">
          <div class="halves">
            <Lines title={sentence("Published by {0}", author)} lines={x.theirs} />
            <Lines title={t("Your changes")} lines={x.mine} />
          </div>
          <Choice<Decision>
            legend={i < inText.length ? sentence("Conflict {0}", i + 1) : detailTitle(`${x.at}`)}
            options={[
              ["theirs", t("Keep theirs")],
              ["mine", t("Keep mine")],
              ...(i < inText.length ? [["both", t("Keep both")] as [Decision, string]] : []),
            ]}
            value={decisions[x.at] ?? ""}
            onChange={decision => decide({ ...decisions, [x.at]: decision })}
          />
        </div>
      ))}
      {isResolved && <h3>{t("Your changes after the merge")}</h3>}
      {isResolved && (
        <Comparison
          old={version.content}
          next={text}
          type={details.type}
          oldTitle={sentence("Published by {0}", author)}
          nextTitle={t("Merged")}
        />
      )}
      {isResolved && <DetailChanges old={base.details} next={details} />}
    </Ask>
  );
}
