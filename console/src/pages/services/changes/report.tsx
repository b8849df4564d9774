/** Makes a change of instances, shows what it did, and offers the way back. */
import { useRef } from "preact/hooks";
import { changeSeen, Conflict } from "../../../api/unchanged";
import { say } from "../../../parts/dialog";
import { useBase, type Facts } from "../../../parts/rebase";
import { number, phrase, plural, sentence, t } from "../../../words/language";
import type { Instance } from "../answers";
import { addressOf, serviceOf } from "../names";
import { partInWords } from "../override-part";
import {
  methodOf,
  overridesPath,
  readAgain,
  replacedBy,
  requestOf,
  together,
  undoAll,
  type Answer,
  type Effect,
  type Target,
  type Wish,
} from "./overrides";
import { isEverywhere, nameOf, scopeOf, targetsOf, type Subject } from "./subject";

const shownMax = 3;

interface Failure {
  target: Target;
  error: Error;
}

function Report({ effects, failures }: { effects: Effect[]; failures: Failure[] }) {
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
        <span key={x.target.address} class="line">
          {phrase("Failed to update {0}: {1}", x.target.address, x.error.message)}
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

export const labelOf = (subject: Subject, x: Instance): string =>
  isEverywhere(subject) ? `${serviceOf(x).name} ${addressOf(x)}` : addressOf(x);

function factsOf(label: string, { override }: Instance): Facts {
  const values = Object.entries(override?.metadata ?? {});
  return [
    [label, override?.parts.map(partInWords).join("\n") ?? ""],
    ...values.map(([key, value]): Facts[0] => [`${label} ${key}`, value]),
  ];
}

/** After a conflict, `subject` only has the instances that are left, as they are now. */
export function useChange<S extends Subject>(first: S, onDone?: () => void) {
  const answers = useRef<Answer[]>([]).current;
  const left = useRef<Target[]>([]);
  const [subject, rebase] = useBase(
    first,
    old => readAgain(old, left.current),
    ({ chosen }) =>
      chosen
        .filter(x => left.current.some(y => y.seen.some(z => z.instance === x.instance)))
        .flatMap(x => factsOf(labelOf(first, x), x)),
  );
  const apply = async (wish: Wish) => {
    const targets = targetsOf(subject, wish);
    const failures: Failure[] = [];
    for (const target of targets) {
      const versions = target.seen.flatMap(x => replacedBy(wish, x)).map(x => x.version);
      const seen = { name: target.address, versions };
      await changeSeen<Answer>(methodOf(wish), overridesPath, requestOf(target, wish), seen).then(
        x => answers.push(x.value),
        (error: unknown) => failures.push({ target, error: error as Error }),
      );
    }
    left.current = failures.map(x => x.target);
    if (failures.length === targets.length) throw failures[0]!.error;
    const effects = together(answers);
    const undo = async () => {
      await undoAll(nameOf(first), scopeOf(first), answers);
      say(sentence("{0}: previous settings restored", nameOf(first)));
    };
    say(<Report effects={effects} failures={failures} />, effects.length > 0 ? undo : undefined);
    onDone?.();
    const conflict = failures.find(x => x.error instanceof Conflict);
    if (!conflict) return;
    const message = sentence(
      "Someone else has changed {0}. This dialog now only covers the instances that are left.",
      conflict.target.address,
    );
    throw Object.assign(new Conflict(""), { message });
  };
  return { subject, rebase, apply };
}
