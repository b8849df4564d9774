/** Versions that only some clients see. */
import { useEffect, useState } from "preact/hooks";
import { rolloutName } from "../../api/answers";
import { useLive } from "../../api/live";
import type { AllNodes } from "../../api/node";
import { Comparison } from "../../editor/comparison";
import { loadComparison, loadKit } from "../../editor/load";
import { toConfig } from "../../frame/place";
import { Act } from "../../parts/act";
import { When, WithLinks } from "../../parts/basics";
import { openDialog } from "../../parts/dialog";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, phrase, plural, sentence, t } from "../../words/language";
import { tagOf } from "./changes";
import { PromoteDialog, RemoveGrayDialog, WidenDialog } from "./gray-dialogs";
import { everywhere, stateFields, type Everywhere } from "./listeners";
import type { ConfigKey, ConfigState, GrayVersion, Version } from "./model";
import { RolloutPart } from "./rollout";
import { useRollouts } from "./rollouts";
import { awaitGray, type GrayContent } from "./versions";

/** For whom it is, in words. */
export const audienceText = (x: GrayVersion): string =>
  x.rule
    ? sentence("clients with the labels {0} ({1}, priority {2})", x.rule, x.name, x.priority ?? 0)
    : x.name === "beta"
      ? x.clients.replaceAll(",", ", ")
      : sentence("clients with the tag {0}", tagOf(x.name));

/** The contents by name and md5. Undefined: not read yet; null: it can't be read. */
function useContents(key: ConfigKey, versions: GrayVersion[]) {
  const [contents, set] = useState<Record<string, GrayContent | null>>({});
  const wanted = versions.map(x => `${x.name} ${x.md5}`);
  useEffect(() => {
    const reading = new AbortController();
    for (const x of versions) {
      const keep = (content: GrayContent | null) =>
        reading.signal.aborted || set(all => ({ ...all, [`${x.name} ${x.md5}`]: content }));
      awaitGray(key, x, reading.signal).then(keep, () => keep(null));
    }
    return () => reading.abort();
  }, [wanted.join()]);
  return (x: GrayVersion) => contents[`${x.name} ${x.md5}`];
}

/** The keys that a gray version changes, or the number of its lines. */
function Differences({ old, next, type }: { old: string; next: string; type: string }) {
  const [text, set] = useState("");
  useEffect(() => {
    let isOver = false;
    void Promise.all([loadKit(), loadComparison()]).then(([kit, comparison]) => {
      if (isOver) return;
      const rows = kit.compareKeys(old, next, type)?.filter(x => x.left !== x.right);
      const names = rows?.slice(0, 2).map(x => x.name) ?? [];
      const more = (rows?.length ?? 0) - names.length;
      set(
        !rows
          ? plural(comparison.countChangedLines(old, next), "line")
          : rows.length === 0
            ? t("none")
            : more > 0
              ? sentence("{0} and {1} more", names.join(", "), more)
              : names.join(", "),
      );
    });
    return () => {
      isOver = true;
    };
  }, [old, next, type]);
  return <code>{text}</code>;
}

export function GrayPart(props: Omit<GrayProps, "gray" | "content" | "state">) {
  const key = props.configKey;
  const known = useLive<AllNodes<ConfigState>>("nacre/admin/configs", stateFields(key));
  // The contents come from this node, and another one may get a new version earlier.
  const own = useLive<ConfigState>("nacre/admin/configs", { ...stateFields(key), node: undefined });
  const all = everywhere(known);
  if (!all || !own.answer) return <Waiting of={all ? own : known} />;
  const state = {
    ...all,
    grayVersions: own.answer.grayVersions.filter(x => x.name !== rolloutName),
  };
  const inSteps = own.answer.grayVersions.find(x => x.name === rolloutName);
  if (!inSteps) return <GrayVersions {...props} state={state} />;
  return (
    <div class="stack loose">
      <Rollout {...props} gray={inSteps} state={state} />
      {state.grayVersions.length > 0 && <GrayVersions {...props} state={state} />}
    </div>
  );
}

function Rollout(props: Omit<GrayProps, "content">) {
  const { configKey: key, gray } = props;
  const [rollout] = useRollouts([key]);
  const content = useContents(key, [gray])(gray);
  // The buttons must name the rollout whose content is shown.
  if (rollout?.md5 !== gray.md5) return <Waiting of={{}} />;
  return <RolloutPart {...props} rollout={rollout} content={content} />;
}

function GrayVersions(props: Omit<GrayProps, "gray" | "content">) {
  const { configKey: key, canChange, state } = props;
  return (
    <section class="stack">
      <p class="soft">
        {t(
          "Gray versions go only to the clients they target. All other clients get the published version.",
        )}
      </p>
      {state.grayVersions.length > 0 ? <GrayTable {...props} /> : <p>{t("No gray versions.")}</p>}
      {canChange && (
        <p class="soft">
          {phrase(
            "To start a gray release, edit the {0} and select the clients when you publish.",
            <a href={toConfig(key.namespace, key.group, key.dataId)}>{t("content")}</a>,
          )}
        </p>
      )}
    </section>
  );
}

function GrayTable(props: Omit<GrayProps, "gray" | "content">) {
  const { configKey, version, canChange, state } = props;
  const contentOf = useContents(configKey, state.grayVersions);
  const shared = { old: version?.content ?? "", type: version?.type ?? "text" };
  const details = (x: GrayVersion) => {
    const content = contentOf(x);
    if (!content) return <p class="soft">{content === null && t("Failed to load the content.")}</p>;
    return (
      <Comparison
        {...shared}
        next={content.content}
        oldTitle={t("Published version")}
        nextTitle={audienceText(x)}
      />
    );
  };
  const differences = (x: GrayVersion) => {
    const content = contentOf(x);
    return content && <Differences {...shared} next={content.content} />;
  };
  return (
    <Table<GrayVersion>
      label={t("Gray versions")}
      keyOf={x => x.name}
      rows={state.grayVersions}
      details={details}
      columns={[
        { title: t("Target"), cell: x => <WithLinks text={audienceText(x)} /> },
        { title: t("Clients"), kind: "number", cell: x => number(clientsOf(state, x)) },
        { title: t("Differences"), cell: differences },
        { title: t("Started"), cell: x => <When at={x.modifiedAt} /> },
        canChange && {
          title: "",
          phone: "whole",
          kind: "number",
          cell: x => <Actions {...props} gray={x} content={contentOf(x)} />,
        },
      ]}
    />
  );
}

export const clientsOf = ({ clients }: Everywhere, x: GrayVersion): number =>
  clients.filter(y => y.grayVersion === x.name).length;

export interface GrayProps {
  configKey: ConfigKey;
  version: Version | undefined;
  canChange: boolean;
  gray: GrayVersion;
  /** Null if it can't be read, and undefined while it is being read. */
  content: GrayContent | null | undefined;
  state: Everywhere;
}

const Actions = (props: GrayProps) => (
  <div class="row right">
    {props.content && props.gray.name === "beta" && (
      <Act kind="tiny" onClick={() => openDialog(<WidenDialog {...props} />)}>
        {t("Edit IPs…")}
      </Act>
    )}
    {props.content && (
      <Act kind="tiny" onClick={() => openDialog(<PromoteDialog {...props} />)}>
        {t("Publish to all…")}
      </Act>
    )}
    <Act kind="tiny" onClick={() => openDialog(<RemoveGrayDialog {...props} />)}>
      {t("Stop…")}
    </Act>
  </div>
);
