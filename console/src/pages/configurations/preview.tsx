/** What an import or a clone will add, overwrite and skip. */
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import type { Known } from "../../api/live";
import type { Refusal } from "../../api/node";
import { Name, State, type Kind } from "../../parts/basics";
import { Table } from "../../parts/table";
import { sentence, t } from "../../words/language";

export interface Step {
  name: string;
  /** Shown after the name. */
  about?: string;
  kind: Kind;
  action: string;
  reason?: string;
}

const stepsMax = 500;

export function StepsPreview({
  heading,
  steps,
  counts,
  children,
}: {
  heading: string;
  steps: Step[];
  counts: [add: number, overwrite: number, skip: number, keep: number];
  children?: ComponentChildren;
}) {
  return (
    <div class="effect">
      <p class="strong" role="status">
        {sentence(
          "{0} to add, {1} to overwrite, {2} to skip, {3} with the same content.",
          ...counts,
        )}
      </p>
      <div class="scrolls" tabIndex={0} role="region" aria-label={t("Preview")}>
        <Table
          label={t("Preview")}
          rows={steps.slice(0, stepsMax)}
          keyOf={x => `${x.action} ${x.name} ${x.about ?? ""} ${x.reason ?? ""}`}
          columns={[
            {
              title: heading,
              cell: x => (
                <>
                  <Name text={x.name} /> {x.about && <span class="soft">{x.about}</span>}
                </>
              ),
            },
            {
              title: t("Action"),
              phone: "side",
              cell: x => (
                <>
                  <State kind={x.kind}>{x.action}</State> {x.reason}
                </>
              ),
            },
          ]}
        />
        {steps.length > stepsMax && <p>{sentence("and {0} more", steps.length - stepsMax)}</p>}
        {children}
      </div>
    </div>
  );
}

/** The answer of exactly this function, and a way to ask for it again. */
export function usePreview<T>(ask: (() => Promise<T>) | undefined) {
  const [attempt, setAttempt] = useState(0);
  const [known, set] = useState<Known<T>>({});
  useLayoutEffect(() => {
    set({});
    if (!ask) return;
    let isOver = false;
    // Names may still be being typed.
    const timer = setTimeout(() => {
      ask().then(
        answer => isOver || set({ answer }),
        (refusal: unknown) => isOver || set({ refusal: refusal as Refusal }),
      );
    }, 200);
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  }, [ask, attempt]);
  return { ...known, again: () => setAttempt(attempt + 1) };
}
