/** What differs between two texts: the old one on the left, and the new one on the right. */
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { LinkButton } from "../parts/basics";
import { phrase, plural, t } from "../words/language";
import { useComparison } from "./load";
import { LoadingEditor } from "./loading";
import { shadowOf } from "./text-editor";

const narrow = matchMedia("(max-width: 56rem)");

function useNarrow(): boolean {
  const [isNarrow, set] = useState(narrow.matches);
  useEffect(() => {
    const f = () => set(narrow.matches);
    narrow.addEventListener("change", f);
    return () => narrow.removeEventListener("change", f);
  }, []);
  return isNarrow;
}

export function Comparison({
  old,
  next,
  type,
  oldTitle,
  nextTitle,
  isFirst,
}: {
  old: string;
  next: string;
  type: string;
  oldTitle: ComponentChildren;
  nextTitle: ComponentChildren;
  /** A dialog starts here. */
  isFirst?: boolean;
}) {
  const { kit, hasFailed } = useComparison();
  const host = useRef<HTMLDivElement>(null);

  const isNarrow = useNarrow();
  const [isFolded, fold] = useState(true);

  const changed = useMemo(() => kit?.countChangedLines(old, next), [kit, old, next]);

  useLayoutEffect(() => {
    if (!kit) return;
    return kit.createComparison({
      root: shadowOf(host.current!),
      old,
      new: next,
      type,
      isNarrow,
      isFolded,
    });
  }, [kit, old, next, type, isNarrow, isFolded]);

  return (
    <div class="stack">
      <div class="row apart">
        <p class="soft" role="status">
          {changed === 0 && t("No lines differ.")}
          {!!changed && phrase("{0}.", plural(changed, "line differs", "lines differ"))}
        </p>
        <LinkButton aria-pressed={!isFolded} onClick={() => fold(!isFolded)}>
          {isFolded ? t("Show unchanged lines") : t("Hide unchanged lines")}
        </LinkButton>
      </div>
      <div class="compared">
        <div class="compared-titles">
          <span>{oldTitle}</span>
          <span>{nextTitle}</span>
        </div>
        <div
          class="compared-texts"
          tabIndex={0}
          role="region"
          aria-label={t("Comparison")}
          data-first={isFirst}
        >
          {kit ? <div ref={host} class="cm-host" /> : <LoadingEditor hasFailed={hasFailed} />}
        </div>
      </div>
    </div>
  );
}
