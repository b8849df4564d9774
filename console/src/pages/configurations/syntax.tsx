/** What the node says about the syntax of a content. */
import type { ComponentChildren } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { change } from "../../api/node";
import { useKit } from "../../editor/load";
import { Notice, State } from "../../parts/basics";
import { sentence, t } from "../../words/language";
import { mistakeText } from "./mistake-text";
import { fieldsOf, isEncrypted, type ConfigKey } from "./model";

/** `nacre/admin/configs/check` */
export interface Check {
  /** Null if there is nothing to check. */
  format: string | null;
  /** The type has selected the format, because the data ID has no known extension. */
  byType: boolean;
  /** False if the check gave up. */
  checked: boolean;
  broken: boolean;
  line: number | null;
  column: number | null;
  reason: string | null;
  /** The namespace refuses broken contents. */
  refuses: boolean;
}

interface Subject {
  key: ConfigKey;
  content: string;
  type: string;
  encryptedDataKey?: string | undefined;
}

export interface Verdict {
  isBroken: boolean;
  /** The node only accepts it with `force`. */
  isRefused: boolean;
  /** The answer is expected in a moment, so the dialog waits for it. */
  isAwaited: boolean;
  notice: ComponentChildren;
}

const Broken = ({ title, more = "" }: { title: string; more?: string }) => (
  <Notice
    kind="warns"
    title={title}
    text={`${more} ${t("Applications may fail to read this configuration. Some parsers accept it.")}`}
  />
);

function noticeOf(x: Check | "pending" | "failed" | null): ComponentChildren {
  if (x === "pending") return <State kind="idle">{t("Checking the syntax…")}</State>;
  if (x === "failed" || (x?.format && !x.checked))
    return <State kind="warns">{t("The syntax could not be checked.")}</State>;
  if (!x?.format) return null;
  const format = x.format === "properties" ? x.format : x.format.toUpperCase();
  if (!x.broken) return <State kind="works">{sentence("No syntax errors ({0})", format)}</State>;
  return (
    <Broken
      title={sentence(
        "Not valid {0}. Line {1}, column {2}: {3}",
        format,
        x.line!,
        x.column!,
        t(x.reason!),
      )}
      more={x.byType ? t("The data ID has no known extension, so the format setting applies.") : ""}
    />
  );
}

/** The node doesn't know TOML, so the editor judges that. */
export function useVerdict(x: Subject, check: Check | "pending" | "failed" | null): Verdict {
  const { kit } = useKit();
  const known = typeof check === "string" ? null : check;
  const isToml =
    x.type === "toml" && !known?.format && !isEncrypted(x.key.dataId, x.encryptedDataKey);
  const mistake = useMemo(
    () => (isToml ? kit?.findMistakes(x.content, x.type).find(y => !y.isWarning) : undefined),
    [kit, isToml, x.content],
  );
  return {
    isBroken: !!mistake || !!known?.broken,
    isRefused: !!known?.broken && known.refuses,
    isAwaited: false,
    notice: (
      <div role="status" hidden={!mistake && !noticeOf(check)}>
        {mistake ? <Broken title={mistakeText(x.content, mistake)} /> : noticeOf(check)}
      </div>
    ),
  };
}

/** A slower check doesn't delay the publish. Its verdict is still shown when it arrives. */
const awaitedMs = 2_000;

/** Asks the node. An empty content is one that has not been read yet. */
export function useSyntax(x: Subject): Verdict {
  const { key, content, type } = x;
  const [check, set] = useState<Check | "pending" | "failed">("pending");
  const [isSlow, setSlow] = useState(false);
  const isWanted = !!content && !isEncrypted(key.dataId, x.encryptedDataKey);
  useEffect(() => {
    if (!isWanted) return;
    set("pending");
    const timer = setTimeout(() => setSlow(true), awaitedMs);
    change<Check>("POST", "nacre/admin/configs/check", { ...fieldsOf(key), type, content }).then(
      set,
      () => set("failed"),
    );
    return () => clearTimeout(timer);
  }, [isWanted, content, type]);
  return {
    ...useVerdict(x, isWanted ? check : null),
    isAwaited: isWanted && check === "pending" && !isSlow,
  };
}
