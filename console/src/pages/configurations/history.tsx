/** All changes of a configuration, and the way back to each of its versions. */
import { useState } from "preact/hooks";
import { useLive, useRead } from "../../api/live";
import { change } from "../../api/node";
import { Comparison } from "../../editor/comparison";
import { go, replaceQuery, toConfig } from "../../frame/place";
import { Act } from "../../parts/act";
import { AddressLink, LinkButton, optionsFor, quoted, Tag, When } from "../../parts/basics";
import { openDialog, say } from "../../parts/dialog";
import { Pager, Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { sentence, t } from "../../words/language";
import { toPublish } from "../review/proposals";
import { AskOrSubmit } from "../review/submit";
import { tagOf, wayBack } from "./changes";
import {
  fieldsOf,
  type ConfigKey,
  type HistoryDiff,
  type HistoryRow,
  type Page,
  type Version,
} from "./model";
import { operationOf } from "./versions";

const pageSize = 20;

const operationWord = (x: HistoryRow): string =>
  ({ I: t("created"), U: t("changed"), D: t("removed") })[operationOf(x)];

const grayTag = (name: string): string =>
  name === "beta"
    ? t("only for some addresses")
    : name.startsWith("tag_")
      ? sentence("only for the tag {0}", tagOf(name))
      : sentence("only for some labels ({0})", name);

interface Props {
  configKey: ConfigKey;
  version: Version | undefined;
  canChange: boolean;
  /** The number of the chosen change. Empty: the newest one. */
  change: string;
}

export function HistoryPart(props: Props) {
  const { configKey: key, canChange, change } = props;
  const [offset, turn] = useState(0);
  const known = useLive<Page<HistoryRow>>("v3/console/cs/history/list", {
    ...fieldsOf(key),
    pageNo: offset / pageSize + 1,
    pageSize,
  });
  if (!known.answer) return <Waiting of={known} />;
  const rows = known.answer.pageItems;
  const chosen = rows.find(x => x.id === change) ?? rows[0];
  if (!chosen) return <p>{t("The history has no changes of this configuration.")}</p>;
  return (
    <section class="stack airy">
      <div class="stack">
        <Table<HistoryRow>
          label={t("History")}
          keyOf={x => x.id}
          rows={rows}
          kindOf={x => (x === chosen ? "shown" : undefined)}
          columns={[
            {
              title: t("Change"),
              cell: x => (
                <LinkButton
                  aria-pressed={x === chosen}
                  onClick={() => replaceQuery({ change: x.id })}
                >
                  {x.id}
                </LinkButton>
              ),
            },
            { title: t("Time"), phone: "side", cell: x => <When at={x.createTime} /> },
            {
              title: t("Action"),
              cell: x => (
                <>
                  {operationWord(x)} {x.grayName && <Tag kind="person">{grayTag(x.grayName)}</Tag>}
                </>
              ),
            },
            rows.some(x => x.message) && {
              title: t("Message"),
              phone: "whole",
              cell: x => x.message,
            },
            {
              title: t("User"),
              cell: x => (
                <>
                  {x.srcUser}{" "}
                  <span class="faint">{x.srcIp && <AddressLink address={x.srcIp} />}</span>
                  {x.approvedBy && (
                    <div class="soft">{sentence("approved by {0}", x.approvedBy)}</div>
                  )}
                </>
              ),
            },
          ]}
        />
        <Pager offset={offset} limit={pageSize} found={known.answer.totalCount} onGo={turn} />
      </div>
      <Change {...props} canChange={canChange && !chosen.grayName} row={chosen} />
    </section>
  );
}

/** What one change did, and the way to both of its versions. */
function Change({ row, ...props }: Props & { row: HistoryRow }) {
  const { configKey: key, version, canChange } = props;
  const known = useRead<HistoryDiff>("v3/console/cs/history/diff", {
    ...fieldsOf(key),
    nid: row.id,
  });
  if (!known.answer) return <Waiting of={known} />;
  const { originalContent: before, updatedContent: after } = known.answer;
  const { originalEncryptedDataKey: keyBefore, updatedEncryptedDataKey: keyAfter } = known.answer;
  const operation = operationOf(row);
  const open = (isRestore: boolean) =>
    openDialog(
      <ReturnDialog
        configKey={key}
        version={version}
        id={row.id}
        isRestore={isRestore}
        text={isRestore ? after : before}
        encryptedDataKey={isRestore ? keyAfter : keyBefore}
      />,
    );
  return (
    <div class="stack">
      <Comparison
        old={before}
        next={after}
        type={version?.type ?? "text"}
        oldTitle={operation === "I" ? t("nothing") : sentence("before change {0}", row.id)}
        nextTitle={
          operation === "D"
            ? t("removed")
            : sentence("change {0} by {1}", row.id, row.srcUser ?? row.srcIp)
        }
      />
      {canChange && (
        <div class="row">
          {operation !== "I" && version?.content !== before && (
            <Act onClick={() => open(false)}>{t("Go back to before this change…")}</Act>
          )}
          {operation !== "D" && version?.content !== after && (
            <Act onClick={() => open(true)}>{t("Go back to this version…")}</Act>
          )}
        </div>
      )}
    </div>
  );
}

function ReturnDialog({
  configKey: key,
  version,
  id,
  isRestore,
  text,
  encryptedDataKey,
}: {
  configKey: ConfigKey;
  version: Version | undefined;
  id: string;
  /** The version that the change made, instead of the one before it. */
  isRestore: boolean;
  text: string;
  encryptedDataKey: string;
}) {
  const act = async () => {
    await change("POST", `nacre/admin/configs/${isRestore ? "restore" : "rollback"}`, {
      ...fieldsOf(key),
      nid: id,
    });
    const undo = await wayBack(key, version);
    go(toConfig(key.namespace, key.group, key.dataId));
    say(
      isRestore
        ? sentence("{0} is as change {1} made it", key.dataId, id)
        : sentence("{0} is as it was before change {1}", key.dataId, id),
      undo,
    );
  };
  const proposal = toPublish({
    key,
    content: text,
    encryptedDataKey,
    audience: { kind: "all" },
    replaces: version?.md5 ?? "",
  });
  return (
    <AskOrSubmit
      proposals={[proposal]}
      command={`nacre configs ${isRestore ? "restore" : "undo"} ${quoted(key.dataId)} ${id}${optionsFor(key.namespace, key.group)}`}
      title={sentence("Go back to this version of {0} in {1}?", key.dataId, key.namespace)}
      confirm={t("Go back")}
      isWide
      act={act}
    >
      <Comparison
        old={version?.content ?? ""}
        next={text}
        type={version?.type ?? "text"}
        oldTitle={version ? t("now") : t("nothing")}
        nextTitle={t("afterwards")}
        isFirst
      />
    </AskOrSubmit>
  );
}
