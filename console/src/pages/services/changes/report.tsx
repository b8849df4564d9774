/** Shows what a change did, and offers the way back. */
import { say } from "../../../parts/dialog";
import { number, phrase, plural, t } from "../../../words/language";
import { serviceOf } from "../names";
import { apply, type Effect, type Outcome, type Wish } from "./overrides";
import { targetsOf, type Subject } from "./subject";

const shownMax = 3;

function Report({ effects, failures }: Outcome) {
  return (
    <>
      {failures.length === 0 && (effects.length === 0 ? t("No changes.") : t("Saved."))}
      {effects.slice(0, shownMax).map(x => (
        <span key={`${x.namespaceId}${x.service}`} class="line">
          <Result of={x} />
        </span>
      ))}
      {effects.length > shownMax && (
        <span class="line">
          {phrase("and {0}", plural(effects.length - shownMax, "more service"))}
        </span>
      )}
      {failures.slice(0, shownMax).map(x => (
        <span key={x.address} class="line">
          {phrase("Failed to update {0}: {1}", x.address, x.why)}
        </span>
      ))}
      {failures.length > shownMax && (
        <span class="line">
          {phrase("Failed to update {0}", plural(failures.length - shownMax, "more instance"))}
        </span>
      )}
    </>
  );
}

const Result = ({ of: x }: { of: Effect }) => (
  <>
    {phrase(
      "{0}: {1} available (before: {2})",
      serviceOf(x).name,
      number(x.availableAfter),
      number(x.availableBefore),
    )}
  </>
);

/** Changes the targets and reports it. */
export async function applyAndReport(subject: Subject, wish: Wish | undefined): Promise<void> {
  const { undo, ...outcome } = await apply(targetsOf(subject, wish), wish, subject.chosen);
  const canUndo = outcome.effects.length > 0;
  say(<Report {...outcome} />, canUndo ? async () => say(<Report {...await undo()} />) : undefined);
}
