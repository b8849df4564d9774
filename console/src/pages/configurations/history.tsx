/** All changes of a configuration, and the way back to each of its versions. */
import { useState } from "preact/hooks";
import { rolloutName } from "../../api/answers";
import { useLive, useRead } from "../../api/live";
import { Comparison } from "../../editor/comparison";
import { replaceQuery } from "../../frame/place";
import { Act } from "../../parts/act";
import { AddressLink, LinkButton, Tag, When } from "../../parts/basics";
import { Pager, Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { sentence, t } from "../../words/language";
import { tagOf } from "./changes";
import { DetailChanges } from "./details";
import {
  detailsIn,
  fieldsOf,
  versionFields,
  type ConfigKey,
  type HistoryDiff,
  type HistoryRow,
  type Page,
  type Version,
} from "./model";
import { openRollback } from "./rollback";
import { toRollout, useRollouts } from "./rollouts";
import { operationOf, sideOf } from "./versions";

const pageSize = 20;

function rolloutWord(x: HistoryRow): string {
  if (operationOf(x) !== "D") return t("rollout started");
  return {
    finished: t("rollout finished"),
    stopped: t("rollout stopped"),
    replaced: t("rollout replaced"),
  }[x.rolloutEnd ?? "stopped"];
}

/** The node's own messages at the end of a rollout only repeat the action. */
const messageOf = (x: HistoryRow) => (x.message === x.rolloutEnd ? null : x.message);

function operationWord(x: HistoryRow): string {
  if (x.grayName === rolloutName) return rolloutWord(x);
  if (x.grayName) return operationOf(x) === "D" ? t("gray release stopped") : t("gray release");
  return { I: t("created"), U: t("updated"), D: t("deleted") }[operationOf(x)];
}

const grayTag = (name: string): string =>
  name === "beta"
    ? t("by IP")
    : name.startsWith("tag_")
      ? sentence("tag {0}", tagOf(name))
      : sentence("labels ({0})", name);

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
  const [rollout] = useRollouts([key]);
  if (!known.answer) return <Waiting of={known} />;
  const rows = known.answer.pageItems;
  const chosen = rows.find(x => x.id === change) ?? rows.find(x => !x.grayName) ?? rows[0];
  const isLastPage = offset + pageSize >= known.answer.totalCount;
  const oldest = isLastPage ? rows.findLast(x => !x.grayName) : undefined;
  const current = offset === 0 && props.version ? rows.find(x => !x.grayName) : undefined;
  const running = rollout && offset === 0 && rows.find(x => x.grayName === rolloutName);
  if (!chosen) return <p>{t("This configuration has no history.")}</p>;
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
              title: t("Version"),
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
                  {operationWord(x)}{" "}
                  {x.grayName && x.grayName !== rolloutName && (
                    <Tag kind="person">{grayTag(x.grayName)}</Tag>
                  )}
                </>
              ),
            },
            rows.some(messageOf) && {
              title: t("Message"),
              phone: "whole",
              cell: messageOf,
            },
            {
              title: t("User"),
              cell: x => (
                <>
                  <span class="user-name">{x.srcUser}</span>{" "}
                  <span class="faint">{x.srcIp && <AddressLink address={x.srcIp} />}</span>
                  {x.approvedBy && (
                    <div class="soft">{sentence("approved by {0}", x.approvedBy)}</div>
                  )}{" "}
                </>
              ),
            },
            {
              title: "",
              kind: "number",
              cell: x =>
                x === current ? (
                  <Tag>{t("Current")}</Tag>
                ) : x === running ? (
                  <a href={toRollout(key)}>
                    {canChange ? t("To go back, stop the rollout") : t("View")}
                  </a>
                ) : (
                  canChange &&
                  !x.grayName && (
                    <Act kind="tiny" onClick={() => openRollback(props, x, operationOf(x) === "D")}>
                      {operationOf(x) === "D" ? t("Restore…") : t("Roll back…")}
                    </Act>
                  )
                ),
            },
          ]}
        />
        <Pager offset={offset} limit={pageSize} found={known.answer.totalCount} onGo={turn} />
      </div>
      <Change {...props} row={chosen} />
      {canChange && oldest && operationOf(oldest) === "U" && (
        <Act onClick={() => openRollback(props, oldest, true)}>
          {sentence("Roll back to before version {0}…", oldest.id)}
        </Act>
      )}
    </section>
  );
}

/** What one change did. */
function Change({ row, ...props }: Props & { row: HistoryRow }) {
  const { configKey: key, version } = props;
  const known = useRead<HistoryDiff>("v3/console/cs/history/diff", {
    ...versionFields(key),
    nid: row.id,
  });
  if (!known.answer) return <Waiting of={known} />;
  const [before, after] = [sideOf(known.answer, true), sideOf(known.answer, false)];
  const operation = operationOf(row);
  return (
    <div class="stack">
      <Comparison
        old={before.content}
        next={after.content}
        type={version?.type ?? "text"}
        oldTitle={operation === "I" ? t("(empty)") : sentence("Before version {0}", row.id)}
        nextTitle={
          operation === "D"
            ? row.grayName === rolloutName
              ? rolloutWord(row)
              : t("(deleted)")
            : sentence("Version {0} by {1}", row.id, row.srcUser ?? row.srcIp)
        }
      />
      {operation === "U" && <DetailChanges old={detailsIn(before)} next={detailsIn(after)} />}
    </div>
  );
}
