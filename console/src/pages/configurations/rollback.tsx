/** Publishes an earlier version again. */
import { useRead } from "../../api/live";
import { change } from "../../api/node";
import { Comparison } from "../../editor/comparison";
import { go, toConfig } from "../../frame/place";
import { optionsFor, quoted } from "../../parts/basics";
import { openDialog, say } from "../../parts/dialog";
import { namespaceName } from "../../parts/namespace";
import { Waiting } from "../../parts/waiting";
import { sentence, t } from "../../words/language";
import { useNeedsReview } from "../review/model";
import { toPublish } from "../review/proposals";
import { AskOrSubmit } from "../review/submit";
import { namingConflict, replacing, undoPublish } from "./changes";
import { fieldsOf, type ConfigKey, type HistoryDiff, type HistoryRow, type Version } from "./model";
import { EndsRollout } from "./rollout-notices";
import { useSyntax } from "./syntax";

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
  version,
  id,
  isBefore,
}: Target & { id: string; isBefore: boolean }) {
  const fields = { ...fieldsOf(key), nid: id };
  const known = useRead<HistoryDiff>("v3/console/cs/history/diff", fields);
  const diff = known.answer;
  const content = (isBefore ? diff?.originalContent : diff?.updatedContent) ?? "";
  const encryptedDataKey = isBefore
    ? diff?.originalEncryptedDataKey
    : diff?.updatedEncryptedDataKey;
  const replaces = version?.md5 ?? "";
  const needsReview = useNeedsReview([key]);
  // A way back shows the verdict, but neither waits for it nor is refused.
  const { notice } = useSyntax({ key, content, encryptedDataKey, type: version?.type ?? "" });
  const act = async () => {
    const path = `nacre/admin/configs/${isBefore ? "rollback" : "restore"}`;
    await namingConflict(key, change("POST", path, fields, replacing(replaces)));
    go(toConfig(key.namespace, key.group, key.dataId));
    say(sentence("Rolled back {0}", key.dataId), () => undoPublish(key, content, version));
  };
  return (
    <AskOrSubmit
      proposals={[
        toPublish({
          key,
          content,
          encryptedDataKey,
          audience: { kind: "all" },
          replaces,
          force: true,
        }),
      ]}
      command={`nacre configs ${isBefore ? "undo" : "restore"} ${quoted(key.dataId)} ${id}${optionsFor(key.namespace, key.group)}`}
      title={sentence("Roll back {0} in {1}?", key.dataId, namespaceName(key.namespace))}
      confirm={t("Roll back")}
      isWide
      isReady={!!diff}
      act={act}
    >
      {notice}
      {diff && (
        <EndsRollout keys={[key]} staysOpen={!!needsReview && content === version?.content} />
      )}
      {diff ? (
        <Comparison
          old={version?.content ?? ""}
          next={content}
          type={version?.type ?? "text"}
          oldTitle={version ? t("Current") : t("(deleted)")}
          nextTitle={t("After the rollback")}
          isFirst
        />
      ) : (
        <Waiting of={known} />
      )}
    </AskOrSubmit>
  );
}
