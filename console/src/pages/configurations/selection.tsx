/** What can be done with the chosen configurations of a list. */
import { useState } from "preact/hooks";
import type { ComponentChildren } from "preact";
import { useMe } from "../../api/me";
import type { Fields } from "../../api/node";
import { Act } from "../../parts/act";
import { Button } from "../../parts/basics";
import { openDialog } from "../../parts/dialog";
import { plural, sentence, t } from "../../words/language";
import { CloneDialog } from "./clone";
import type { SeenConfig } from "./model";
import { RemoveDialog } from "./remove";
import { mayChange, mayCopy } from "./rights";
import { exportArchive } from "./transfer";

/** A button that saves an archive, and shows why it could not. */
export function ExportButton({
  namespace,
  filter,
  title,
  isQuiet,
}: {
  namespace: string;
  filter: Fields;
  title: string;
  isQuiet?: boolean;
}) {
  const [isSent, setSent] = useState(false);
  const [complaint, complain] = useState("");
  const save = async () => {
    setSent(true);
    complain("");
    try {
      await exportArchive(namespace, filter);
    } catch (failed) {
      complain((failed as Error).message);
    }
    setSent(false);
  };
  return (
    <>
      {complaint && (
        <span class="fails" role="alert">
          {complaint}
        </span>
      )}
      <Button {...(isQuiet && { kind: "quiet" })} disabled={isSent} onClick={() => void save()}>
        {title}
      </Button>
    </>
  );
}

export function Selection({
  keys,
  onClear,
  children,
}: {
  keys: SeenConfig[];
  onClear: () => void;
  children: ComponentChildren;
}) {
  const me = useMe();
  const [first] = keys;
  if (!first) return null;
  const copy = () => openDialog(<CloneDialog keys={keys} onDone={onClear} />);
  return (
    <div class="chosen" role="region" aria-label={t("Selected configurations")}>
      <span class="strong grow" role="status">
        {sentence("{0} selected", plural(keys.length, "configuration"))}
      </span>
      {children}
      <Button kind="quiet" onClick={onClear}>
        {t("Clear selection")}
      </Button>
      <ExportButton
        namespace={first.namespace}
        filter={{ ids: keys.map(x => x.id).join() }}
        title={t("Export")}
      />
      {mayCopy(me) && <Act onClick={copy}>{t("Clone…")}</Act>}
      {keys.every(x => mayChange(me, x)) && (
        <Act onClick={() => openDialog(<RemoveDialog keys={keys} onDone={onClear} />)}>
          {t("Delete…")}
        </Act>
      )}
    </div>
  );
}
