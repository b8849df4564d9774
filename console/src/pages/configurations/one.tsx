/** One configuration: what it contains, who has it, and how it came about. */
import type { ComponentChildren } from "preact";
import { draftsPath } from "../../api/answers";
import { useLive } from "../../api/live";
import { useMe } from "../../api/me";
import type { AllNodes } from "../../api/node";
import { to, toConfig } from "../../frame/place";
import { Act } from "../../parts/act";
import {
  ButtonLink,
  Head,
  optionsFor,
  quoted,
  Tabs,
  Tag,
  Terminal,
  When,
} from "../../parts/basics";
import { openDialog } from "../../parts/dialog";
import { Namespace, namespaceName } from "../../parts/namespace";
import { Waiting } from "../../parts/waiting";
import { phrase, sentence, t } from "../../words/language";
import { useNeedsReview, type Drafts } from "../review/model";
import { OpenDrafts } from "../review/open-drafts";
import { ClientsPart } from "./clients";
import { CloneDialog } from "./clone";
import { ContentPart } from "./content";
import { readDraft } from "./drafts";
import { GrayPart } from "./gray";
import { HistoryPart } from "./history";
import { useOtherHome } from "./home";
import { added } from "./listeners";
import {
  fieldsOf,
  fullName,
  isEncrypted,
  shortName,
  toNew,
  versionFields,
  type ConfigKey,
  type ConfigList,
  type Counts,
  type HistoryRow,
  type Listening,
  type Page,
  type SeenConfig,
  type Version,
} from "./model";
import { RemoveDialog } from "./remove";
import { mayChange, mayCopy } from "./rights";
import { OpenRollout } from "./rollout-notices";
import { Author, Delivered } from "./sentences";
import { operationOf } from "./versions";

/** What is known about a configuration, also if it is gone. */
function useConfig(key: ConfigKey) {
  const known = useLive<Version>("v3/console/cs/config", versionFields(key));
  const isMissing = known.refusal?.status === 404;
  const { answer: listening } = useLive<AllNodes<Listening>>("nacre/admin/configs/listening", {
    namespaceId: key.namespace,
    config: fullName(key),
    node: "all",
  });
  // The list knows the gray versions without their clients.
  const { answer: list } = useLive<ConfigList>("nacre/admin/configs/list", {
    namespaceId: key.namespace,
    text: fullName(key),
    sort: "name",
    limit: 20,
  });
  const { answer: history } = useLive<Page<HistoryRow>>(
    isMissing ? "v3/console/cs/history/list" : undefined,
    { ...fieldsOf(key), pageNo: 1, pageSize: 1 },
  );
  const { answer: open } = useLive<Drafts>(isMissing ? draftsPath : undefined, fieldsOf(key));
  const row = list?.configs.find(x => x.groupName === key.group && x.dataId === key.dataId);
  const last = history?.pageItems[0];
  return {
    known: isMissing ? {} : known,
    version: isMissing ? undefined : known.answer,
    counts: added(listening)?.configs[0],
    gray: row?.gray,
    /** The last change, if there is no version for all clients. */
    last,
    isReady: isMissing ? !!history && !!list && !!open : !!known.answer,
    isUnknown: isMissing && !last && !row && !readDraft(key) && !open?.drafts.length,
  };
}

function commandOf(key: ConfigKey, tab: string, canPublish: boolean, needsReview = false): string {
  const name = quoted(key.dataId);
  const options = optionsFor(key.namespace, key.group);
  if (tab === "clients") return `nacre configs clients ${name}${options}`;
  if (tab === "history") return `nacre configs history ${name}${options}`;
  return tab === "content" && canPublish
    ? `nacre ${needsReview ? "drafts submit" : "configs publish"} ${name} FILE${options}`
    : `nacre configs get ${name}${options}`;
}

export function ConfigPage({
  configKey: key,
  tab,
  change,
}: {
  configKey: ConfigKey;
  /** Empty: the content, or the history if it was removed. */
  tab: string;
  /** The number of a change in the history. */
  change: string;
}) {
  const home = useOtherHome(key);
  const canChange = mayChange(useMe(), key) && !home;
  const needsReview = useNeedsReview([key]);
  const { known, version, counts, gray, last, isReady, isUnknown } = useConfig(key);
  if (isReady && isUnknown) return <NoConfig configKey={key} canChange={canChange} />;
  const crumbs = [
    <a href={to("configurations", "", { ns: key.namespace })}>{t("Configurations")}</a>,
    <Namespace id={key.namespace} />,
    key.group,
  ];
  if (!isReady)
    return (
      <>
        <Head crumbs={crumbs} title={key.dataId} />
        <Waiting of={known} />
      </>
    );
  const props = { configKey: key, version, canChange };
  const parts: Record<string, () => ComponentChildren> = {
    content: () => <ContentPart {...props} />,
    clients: () => <ClientsPart configKey={key} />,
    gray: () => <GrayPart {...props} />,
    history: () => <HistoryPart {...props} change={change} />,
  };
  const first = version || readDraft(key) ? "content" : "history";
  const shown = Object.hasOwn(parts, tab) ? tab : first;
  const canPublish = canChange && !isEncrypted(key.dataId, version?.encryptedDataKey);
  return (
    <>
      <Head
        crumbs={crumbs}
        title={key.dataId}
        answer={version ? <Present version={version} counts={counts} /> : <Gone last={last} />}
        actions={
          version && (
            <Actions
              seen={{ ...key, id: version.id, version: version.version, gray: gray ?? [] }}
              canChange={canChange}
            />
          )
        }
      />
      <div class="stack">
        {version && <About version={version} />}
        {home && (
          <p class="strong">{sentence("This is a copy. Change it at the site {0}.", home)}</p>
        )}
        <OpenDrafts configKey={key} />
        {shown !== "gray" && <OpenRollout configKey={key} />}
        <Tabs
          current={shown}
          href={id => toConfig(key.namespace, key.group, key.dataId, id)}
          tabs={[
            { id: "content", title: t("Content") },
            { id: "clients", title: t("Listeners"), count: counts?.clients ?? undefined },
            { id: "gray", title: t("Gray versions"), count: gray?.length },
            { id: "history", title: t("History") },
          ]}
        />
      </div>
      {parts[shown]!()}
      <Terminal commands={[commandOf(key, shown, canPublish, needsReview)]} />
    </>
  );
}

const Present = ({ version, counts }: { version: Version; counts: Counts | undefined }) => (
  <>
    {counts && <Delivered counts={counts} />}{" "}
    {phrase(
      "Modified by {0} {1}.",
      <Author user={version.createUser} address={version.createIp} />,
      <When at={version.modifyTime} />,
    )}
  </>
);

/** There is no version for all clients. */
const Gone = ({ last }: { last: HistoryRow | undefined }) =>
  !last || operationOf(last) !== "D" || last.grayName ? (
    <>{t("This configuration is not published to all clients.")}</>
  ) : (
    <>
      {phrase(
        "Deleted by {0} {1}. You can restore it from the history.",
        <Author user={last.srcUser} address={last.srcIp} />,
        <When at={last.createTime} />,
      )}
    </>
  );

const About = ({ version: { desc, configTags, appName, md5 } }: { version: Version }) => (
  <p class="row soft">
    {desc && <span>{desc}</span>}
    {appName && <span>{sentence("Application: {0}", appName)}</span>}
    {configTags && configTags.split(",").map(x => <Tag key={x}>{x}</Tag>)}
    <span>
      MD5 <code>{md5}</code>
    </span>
  </p>
);

function Actions({ seen, canChange }: { seen: SeenConfig; canChange: boolean }) {
  const copy = () => openDialog(<CloneDialog keys={[seen]} />);
  const remove = () => openDialog(<RemoveDialog keys={[seen]} />);
  return (
    <>
      {mayCopy(useMe()) && (
        <Act kind="quiet" onClick={copy}>
          {t("Clone…")}
        </Act>
      )}
      {canChange && (
        <Act kind="quiet" onClick={remove}>
          {t("Delete…")}
        </Act>
      )}
    </>
  );
}

const NoConfig = ({ configKey: key, canChange }: { configKey: ConfigKey; canChange: boolean }) => (
  <>
    <div class="blank">
      <Head
        title={t("Not found")}
        answer={sentence(
          "Configuration {0} doesn't exist in {1}.",
          `“${shortName(key)}”`,
          namespaceName(key.namespace),
        )}
      />
      <p class="soft">{t("It may be in another namespace, or its history has expired.")}</p>
      <div class="row">
        <ButtonLink href={to("")}>{t("Search all namespaces")}</ButtonLink>
        {canChange && <ButtonLink href={toNew(key)}>{t("Create configuration")}</ButtonLink>}
      </div>
    </div>
    <Terminal commands={[`nacre find ${quoted(key.dataId)}`]} />
  </>
);
