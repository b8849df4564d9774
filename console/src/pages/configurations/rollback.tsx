/** Publishes an earlier version again. */
import { useState } from "preact/hooks";
import { useRead } from "../../api/live";
import { Comparison } from "../../editor/comparison";
import { go, toConfig } from "../../frame/place";
import { optionsFor, quoted } from "../../parts/basics";
import { openDialog, say } from "../../parts/dialog";
import { namespaceName } from "../../parts/namespace";
import { Waiting } from "../../parts/waiting";
import { sentence, t } from "../../words/language";
import { useNeedsReview } from "../review/model";
import { AskOrSubmit } from "../review/submit";
import { make, undoOf } from "./changes";
import { DetailChanges } from "./details";
import { detailsIn, detailsOf, versionFields } from "./model";
import type { ConfigKey, HistoryDiff, HistoryRow, Version } from "./model";
import { EndsRollout } from "./rollout-notices";
import { useSyntax } from "./syntax";
import { readVersion, sideOf } from "./versions";

interface Target {
  configKey: ConfigKey;
  /** The one that the user has seen, which is replaced. */
  version: Version | undefined;
}

/** @param isBefore the version that the change replaced, instead of the one that it made */
export function openRollback(
  { configKey, version }: Target,
  row: HistoryRow,
  isBefore: boolean,
): void {
  openDialog(<RollbackDialog {...{ configKey, version, isBefore }} id={row.id} />);
}

function RollbackDialog({
  configKey: key,
  version: first,
  id,
  isBefore,
}: Target & { id: string; isBefore: boolean }) {
  const [version, show] = useState(first);
  const known = useRead<HistoryDiff>("v3/console/cs/history/diff", {
    ...versionFields(key),
    nid: id,
  });
  const old = known.answer && sideOf(known.answer, isBefore);
  const { content = "", encryptedDataKey, type = "" } = old ?? {};
  const seen = { key, versions: [version?.version] };
  const needsReview = useNeedsReview([key]);
  // A way back shows the verdict, but neither waits for it nor is refused.
  const { notice } = useSyntax({ key, content, encryptedDataKey, type });
  const act = async () => {
    const call = isBefore ? "configs/rollback" : "configs/restore";
    const made = await make(call, { ...seen, fields: { nid: id } });
    go(toConfig(key.namespace, key.group, key.dataId));
    say(sentence("Rolled back {0}", key.dataId), undoOf(made));
  };
  const showNew = async () => {
    show(await readVersion(key));
    return true;
  };
  return (
    <AskOrSubmit
      proposals={[{ ...seen, fields: { ...old, force: true } }]}
      onConflict={showNew}
      command={`nacre configs ${isBefore ? "undo" : "restore"} ${quoted(key.dataId)} ${id}${optionsFor(key.namespace, key.group)}`}
      title={sentence("Roll back {0} in {1}?", key.dataId, namespaceName(key.namespace))}
      confirm={t("Roll back")}
      isWide
      isReady={!!old}
      act={act}
    >
      {notice}
      {old && (
        <EndsRollout keys={[key]} staysOpen={!!needsReview && content === version?.content} />
      )}
      {old ? (
        <Comparison
          old={version?.content ?? ""}
          next={content}
          type={type}
          oldTitle={version ? t("Current") : t("(deleted)")}
          nextTitle={t("After the rollback")}
          isFirst
        />
      ) : (
        <Waiting of={known} />
      )}
      {old && version && <DetailChanges old={detailsOf(version)} next={detailsIn(old)} />}
    </AskOrSubmit>
  );
}
