/** Merges unsaved changes with the version that somebody else has published in the meantime. */
import { useMemo, useState } from "preact/hooks";
import { Comparison } from "../../editor/comparison";
import { useComparison } from "../../editor/load";
import type { Hunk } from "../../editor/merge";
import { go, toConfig } from "../../frame/place";
import { Choice } from "../../parts/basics";
import { Ask, say } from "../../parts/dialog";
import { plural, sentence, t } from "../../words/language";
import { DetailChanges } from "./details";
import { contentOf, writeDraft, type Draft } from "./drafts";
import { authorOf, fullName, type ConfigKey, type Details, type Version } from "./model";

type Decision = "mine" | "theirs" | "both" | "";

function linesOf(x: Hunk, decision: Decision = ""): string[] {
  if ("lines" in x) return x.lines;
  return decision === "mine" ? x.mine : decision === "both" ? [...x.theirs, ...x.mine] : x.theirs;
}

/** Only the details that the user has changed replace the published ones. */
function mergeDetails({ details, base }: Draft, theirs: Details): Details {
  const names = Object.keys(details) as (keyof Details)[];
  const own = names.filter(x => details[x] !== base?.details[x]).map(x => [x, details[x]]);
  return { ...theirs, ...(Object.fromEntries(own) as Partial<Details>) };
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
  const [decisions, decide] = useState<Record<number, Decision>>({});
  const conflicts = (hunks ?? []).flatMap((x, at) => ("lines" in x ? [] : [{ ...x, at }]));
  const text = (hunks ?? []).flatMap((x, at) => linesOf(x, decisions[at])).join("\n");
  const isResolved = !!hunks && conflicts.every(x => decisions[x.at]);
  const base = contentOf(version);
  const details = mergeDetails(draft, base.details);
  const author = authorOf(version.createUser, version.createIp);
  const act = () => {
    writeDraft(draftKey, undefined);
    writeDraft(key, { text, details, base });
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
      {conflicts.map((x, i) => (
        <div key={x.at} class="effect">
          <div class="halves">
            <Lines title={sentence("Published by {0}", author)} lines={x.theirs} />
            <Lines title={t("Your changes")} lines={x.mine} />
          </div>
          <Choice<Decision>
            legend={sentence("Conflict {0}", i + 1)}
            options={[
              ["theirs", t("Keep theirs")],
              ["mine", t("Keep mine")],
              ["both", t("Keep both")],
            ]}
            value={decisions[x.at] ?? ""}
            onChange={decision => decide({ ...decisions, [x.at]: decision })}
          />
        </div>
      ))}
      {isResolved && (
        <Comparison
          old={version.content}
          next={text}
          type={details.type}
          oldTitle={sentence("Published by {0}", author)}
          nextTitle={t("Merged")}
        />
      )}
      <DetailChanges old={base.details} next={details} />
    </Ask>
  );
}
