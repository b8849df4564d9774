/** Can applications move between Nacos and nacre? */
import { useLive } from "../../api/live";
import { answersOf, change, get } from "../../api/node";
import { Conflict as Outdated } from "../../api/unchanged";
import type { Page } from "../../frame/frame";
import { AdminAct } from "../../parts/admin";
import {
  AddressLink,
  Command,
  ConfigLink,
  Figure,
  Head,
  Name,
  optionsFor,
  quoted,
  Section,
  State,
  Terminal,
} from "../../parts/basics";
import { Ask, openDialog, say } from "../../parts/dialog";
import { Namespace } from "../../parts/namespace";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { duration, number, phrase, plural, sentence, t } from "../../words/language";
import { Gaps, GoAhead, Obstacles, type Joined, type Obstacle } from "./obstacles";

const path = "nacre/admin/bridges";

/** The service has its group, as in `group@@name`. */
type Difference = Record<"namespaceId" | "service" | "instance" | "what", string>;

/** A configuration that was changed on both sides, with the md5 of both versions. */
type Conflict = Record<"namespaceId" | "groupName" | "dataId" | "nacre" | "nacos", string>;

/** What one node knows about a bridge. */
interface Report {
  name: string;
  services: { comparison: { differences: Difference[] } | null } | null;
  configurations: { conflicts: Conflict[] } | null;
}

/** What all nodes together do for a bridge. */
interface BridgeState {
  name: string;
  servers: string[];
  paused: boolean;
  finished: boolean;
  canMove: boolean;
  /** Only `/verdict` has these two, because it asks Nacos. */
  canStop?: boolean;
  nacosStopped?: boolean;
  obstacles: Obstacle[];
  fromNacos: number;
  toNacos: number;
  delayMs: number;
  differences: number;
  ageMs: number | null;
  equalConfigurations: number | null;
  /** Copies that Nacos no longer lists, and the nodes that have them. */
  heldInstances: number;
  holdingNodes: string[];
}

const obstacleWords = () => ({
  paused: t("Paused. Synced data is kept."),
  "node-missing": t("{1} has not reported its copies."),
  "disk-fails": t("{1} can't write to its disk, so its copies may be late."),
  "services-problem": t("{1} can't sync services: {2}"),
  "refused-by-nacos": t("Nacos rejects {2}"),
  "refused-by-nacre": t("nacre can't store {2}"),
  conflicts: t("Configurations changed on both sides: {0}"),
  "configs-refused": t("Configurations that can't be copied to nacre: {0}"),
  "configs-problem": t("Configurations are not in sync: {2}"),
  "removals-held": t("Instances that Nacos no longer lists, with their removal on hold: {0}"),
  copying: t("Still to be synced: {0}"),
  "not-compared": t("There is no recent comparison of both sides."),
  slow: t("Changes reach Nacos only after {0} s."),
  differences: t("Differences between Nacos and nacre: {0}"),
  clients: t("Clients that still use Nacos: {0}"),
  "clients-unknown": t("{1} doesn't say who still uses it: {2}"),
  "ai-not-compared": t(
    "Nacos has prompts, skills or AgentSpecs. nacre bridge ai copies them, and nacre bridge finish compares them.",
  ),
  open: t("Access is not protected: {2}"),
});

function Answer({ of: x }: { of: BridgeState }) {
  if (x.nacosStopped)
    return (
      <State kind="idle">
        {t(
          "The move is finished, and Nacos doesn't answer. If you have stopped it, run nacre bridge remove.",
        )}
      </State>
    );
  if (!x.canMove) return <State kind="warns">{t("Applications can't move yet.")}</State>;
  const canMove = t("Applications can move in either direction.");
  if (!x.canStop) return <State kind="idle">{`${canMove} ${t("Keep Nacos running.")}`}</State>;
  const canStop = x.finished
    ? t("Nacos can be stopped.")
    : t("Nacos can be stopped after nacre bridge finish.");
  return <GoAhead>{`${canMove} ${canStop}`}</GoAhead>;
}

type Bridges = Joined<{ bridges: BridgeState[] }, { bridges: Report[] }>;

const useBridges = () => useLive<Bridges>(path, { node: "all" });

const reportsOf = (all: Bridges | undefined, name: string) =>
  answersOf(all).flatMap(x => x.answer.bridges.filter(y => y.name === name));

const conflictsOf = (reports: Report[]) => reports.flatMap(x => x.configurations?.conflicts ?? []);
const keyOf = (x: Conflict) => `${x.namespaceId} ${x.groupName} ${x.dataId}`;
const isSame = (a?: Conflict, b?: Conflict) => a?.nacre === b?.nacre && a?.nacos === b?.nacos;

/** Decides about a configuration that was changed on both sides. */
function Keep({ name, first, side }: { name: string; first: Conflict; side: "nacre" | "Nacos" }) {
  const { namespaceId, groupName, dataId } = first;
  const find = (all?: Bridges) =>
    conflictsOf(reportsOf(all, name)).find(x => keyOf(x) === keyOf(first));
  const { answer } = useBridges();
  const now = find(answer);
  const act = async () => {
    // The node accepts a decision about an old version, and then ignores it.
    if (!isSame(find(await get(path, { node: "all" })), now)) throw new Outdated(dataId);
    const outdated = side === "nacre" ? now!.nacos : now!.nacre;
    await change("POST", `${path}/configurations`, {
      name,
      namespaceId,
      groupName,
      dataId,
      outdated,
    });
    say(sentence("{0} will be synced", dataId));
  };
  return (
    <Ask
      title={sentence("Keep the version in {0}?", side)}
      confirm={t("Keep")}
      isReady={!!now}
      act={act}
    >
      <div class="effect">
        <p>{phrase("This overwrites {0} in {1}.", dataId, side === "nacre" ? "Nacos" : "nacre")}</p>
        {answer && !isSame(now, first) && (
          <p class="warns">
            {now
              ? t("It has changed again. Check both versions first.")
              : t("This conflict is no longer reported.")}
          </p>
        )}
      </div>
      <Command
        text={`sudo nacre bridge resolve ${quoted(dataId)} --keep ${side.toLowerCase()}${optionsFor(namespaceId, groupName)}`}
      />
    </Ask>
  );
}

const Resolve = (props: { name: string; first: Conflict }) => (
  <span class="row">
    <AdminAct kind="tiny" onClick={() => openDialog(<Keep {...props} side="nacre" />)}>
      {t("Keep nacre's…")}
    </AdminAct>
    <AdminAct kind="tiny" onClick={() => openDialog(<Keep {...props} side="Nacos" />)}>
      {t("Keep Nacos'…")}
    </AdminAct>
  </span>
);

const Conflicts = ({ bridge, rows }: { bridge: string; rows: Conflict[] }) => (
  <Section title={t("Conflicts")}>
    <Table
      label={t("Conflicts")}
      rows={rows}
      keyOf={keyOf}
      columns={[
        {
          title: t("Configuration"),
          cell: y => <ConfigLink namespace={y.namespaceId} group={y.groupName} dataId={y.dataId} />,
        },
        { title: t("Group"), cell: y => y.groupName },
        { title: t("Namespace"), cell: y => <Namespace id={y.namespaceId} /> },
        { title: "", kind: "number", cell: y => <Resolve name={bridge} first={y} /> },
      ]}
    />
  </Section>
);

const Differences = ({ rows, found }: { rows: Difference[]; found: number }) => (
  <Section title={t("Differences")}>
    <Table
      label={t("Differences")}
      rows={rows}
      keyOf={y => `${y.namespaceId} ${y.service} ${y.instance} ${y.what}`}
      columns={[
        {
          title: t("Service"),
          cell: y => <Name text={y.service.replace(/^DEFAULT_GROUP@@/, "")} />,
        },
        { title: t("Namespace"), cell: y => <Namespace id={y.namespaceId} /> },
        { title: t("Instance"), cell: y => <code>{y.instance}</code> },
        { title: t("Difference"), phone: "whole", cell: y => y.what },
      ]}
    />
    {found > rows.length && (
      <p class="soft">{sentence("and {0} more", number(found - rows.length))}</p>
    )}
  </Section>
);

// --- who still uses Nacos ---

interface NacosClients {
  clients: { ip: string; app: string; version: string; uses: string }[];
}

function ClientsOfNacos({ name }: { name: string }) {
  const known = useLive<NacosClients>(`${path}/clients`, { name });
  if (!known.answer) return <Waiting of={known} />;
  return (
    <Section title={t("Applications still using Nacos")}>
      <Table
        label={t("Applications still using Nacos")}
        rows={known.answer.clients.map((x, index) => ({ ...x, index }))}
        keyOf={x => String(x.index)}
        columns={[
          { title: t("Address"), cell: x => <AddressLink address={x.ip} />, by: x => x.ip },
          {
            title: t("Application"),
            cell: x => x.app || <span class="faint">{t("unnamed")}</span>,
            by: x => x.app,
          },
          { title: t("SDK"), cell: x => x.version, by: x => x.version },
          { title: t("Uses"), phone: "whole", cell: x => x.uses },
        ]}
      />
    </Section>
  );
}

// --- actions ---

const setPaused = (name: string, paused: boolean) => change("PUT", path, { name, paused });

const Pause = ({ name }: { name: string }) => (
  <Ask
    title={t("Pause the bridge?")}
    confirm={t("Pause")}
    act={async () => {
      await setPaused(name, true);
      say(t("Sync is paused"), () => setPaused(name, false));
    }}
  >
    <div class="effect">
      <p>
        {t(
          "Synced data is kept. Applications that move during the pause won't be visible on the other side.",
        )}
      </p>
    </div>
    <Command text={`sudo nacre bridge pause ${quoted(name)}`} />
  </Ask>
);

/** Follows the nodes, because they remove all that they hold at the time. */
function Accept({ name }: { name: string }) {
  const x = useBridges().answer?.joined?.bridges.find(y => y.name === name);
  return (
    <Ask
      title={t("Confirm that these instances are gone")}
      confirm={t("Remove instances")}
      kind="harm"
      isReady={!!x?.heldInstances}
      act={async () => {
        // A request can only change one node.
        for (const node of x!.holdingNodes)
          await change("POST", `${path}/removals`, { name, node });
        say(t("Instances removed"));
      }}
    >
      <div class="effect">
        <p>
          {phrase(
            "Nacos no longer lists {0}. Its list may be incomplete, for example after a restart.",
            plural(x?.heldInstances ?? 0, "instance"),
          )}
        </p>
      </div>
      <Command text={`sudo nacre bridge accept ${quoted(name)}`} />
    </Ask>
  );
}

function Bridge({ of: x, reports }: { of: BridgeState; reports: Report[] }) {
  const { answer: full, refusal } = useLive<BridgeState>(`${path}/verdict`, { name: x.name });
  // The full verdict is read less often, so it must not hide a newer obstacle.
  const verdict = full && (full.nacosStopped || full.canMove === x.canMove) ? full : x;
  const conflicts = conflictsOf(reports);
  const differences = reports.flatMap(y => y.services?.comparison?.differences ?? []);
  const resume = () =>
    void setPaused(x.name, false).then(
      () => say(t("Sync resumed")),
      (failed: unknown) => say(String(failed)),
    );
  return (
    <Section title={x.name}>
      <div class="row apart">
        <Answer of={verdict} />
        <span class="row">
          {x.heldInstances > 0 && (
            <AdminAct kind="tiny" onClick={() => openDialog(<Accept name={x.name} />)}>
              {t("Confirm removal…")}
            </AdminAct>
          )}
          <AdminAct
            kind="tiny"
            onClick={x.paused ? resume : () => openDialog(<Pause name={x.name} />)}
          >
            {x.paused ? t("Resume") : t("Pause…")}
          </AdminAct>
        </span>
      </div>
      <Obstacles of={verdict.obstacles} words={obstacleWords()} />
      {refusal && <Waiting of={{ refusal }} />}
      <p class="soft">{x.servers.join(", ")}</p>
      <dl class="figures">
        <Figure name={t("Instances from Nacos")}>{number(x.fromNacos)}</Figure>
        <Figure name={t("Instances synced to Nacos")}>{number(x.toNacos)}</Figure>
        {x.equalConfigurations !== null && (
          <Figure name={t("Configurations in sync")}>{number(x.equalConfigurations)}</Figure>
        )}
        {x.ageMs !== null && (
          <Figure name={t("Last compared")}>{sentence("{0} ago", duration(x.ageMs))}</Figure>
        )}
        {x.delayMs > 0 && <Figure name={t("Delay to Nacos")}>{duration(x.delayMs)}</Figure>}
      </dl>
      {conflicts.length > 0 && <Conflicts bridge={x.name} rows={conflicts} />}
      {differences.length > 0 && <Differences rows={differences} found={x.differences} />}
      {full?.obstacles.some(y => y.code === "clients") && <ClientsOfNacos name={x.name} />}
    </Section>
  );
}

export const BridgesPage: Page = () => {
  const known = useBridges();
  const bridges = known.answer?.joined?.bridges;
  return (
    <>
      <Head
        title={t("Nacos migration")}
        answer={
          bridges?.length === 0 &&
          t(
            "A bridge syncs services and configurations in both directions, so you can migrate applications one by one.",
          )
        }
      />
      {!known.answer && <Waiting of={known} />}
      {!bridges?.length && <Gaps of={known.answer} />}
      {bridges?.map(x => (
        <Bridge key={x.name} of={x} reports={reportsOf(known.answer, x.name)} />
      ))}
      <Terminal
        commands={
          bridges?.length === 0
            ? [
                "sudo nacre bridge check http://10.0.0.1:8848",
                "sudo nacre bridge add http://10.0.0.1:8848",
              ]
            : ["nacre bridge status", "sudo nacre bridge diff", "nacre bridge clients"]
        }
      />
    </>
  );
};
