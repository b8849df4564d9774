/** Can applications move between Nacos and nacre? */
import { useLive } from "../../api/live";
import { change, type AllNodes } from "../../api/node";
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
import {
  bridgesOf,
  isCompared,
  isInSync,
  type Bridges,
  type BridgeState,
  type Conflict,
} from "./bridge-state";

const path = "nacre/admin/bridges";

const Verdict = ({ of: x }: { of: BridgeState }) => {
  if (x.isPaused) return <State kind="idle">{t("Paused. Synced data is kept.")}</State>;
  if (x.problems.length > 0 || x.conflicts.length > 0)
    return <State kind="fails">{t("Needs attention")}</State>;
  if (x.held > 0)
    return (
      <State kind="warns">
        {phrase("Nacos no longer lists {0}. Removal is on hold.", plural(x.held, "instance"))}
      </State>
    );
  if (x.waiting > 0 || !isCompared(x)) return <State kind="idle">{t("Syncing…")}</State>;
  if (x.found > 0)
    return (
      <State kind="warns">
        {phrase("{0} between Nacos and nacre", plural(x.found, "difference"))}
      </State>
    );
  return <State kind="works">{t("Applications can move in either direction.")}</State>;
};

/** Decides about a configuration that was changed on both sides. */
function Resolve({ bridge, conflict }: { bridge: string; conflict: Conflict }) {
  const keep = async (outdated: string) => {
    const { namespaceId, groupName, dataId } = conflict;
    await change("POST", `${path}/configurations`, {
      name: bridge,
      namespaceId,
      groupName,
      dataId,
      outdated,
    });
    say(sentence("{0} will be synced", dataId));
  };
  const dialog = (side: "nacre" | "nacos") => {
    const [kept, replaced] = side === "nacre" ? ["nacre", "Nacos"] : ["Nacos", "nacre"];
    return (
      <Ask
        title={sentence("Keep the version in {0}?", kept)}
        confirm={t("Keep")}
        act={() => keep(side === "nacre" ? conflict.nacos : conflict.nacre)}
      >
        <div class="effect">
          <p>{phrase("This overwrites {0} in {1}.", conflict.dataId, replaced)}</p>
        </div>
        <Command
          text={`sudo nacre bridge resolve ${quoted(conflict.dataId)} --keep ${side}${optionsFor(conflict.namespaceId, conflict.groupName)}`}
        />
      </Ask>
    );
  };
  return (
    <span class="row">
      <AdminAct kind="tiny" onClick={() => openDialog(dialog("nacre"))}>
        {t("Keep nacre's…")}
      </AdminAct>
      <AdminAct kind="tiny" onClick={() => openDialog(dialog("nacos"))}>
        {t("Keep Nacos'…")}
      </AdminAct>
    </span>
  );
}

const Conflicts = ({ of: x }: { of: BridgeState }) => (
  <Section title={t("Conflicts")}>
    <Table
      label={t("Conflicts")}
      rows={x.conflicts}
      keyOf={y => `${y.namespaceId} ${y.groupName} ${y.dataId}`}
      columns={[
        {
          title: t("Configuration"),
          cell: y => <ConfigLink namespace={y.namespaceId} group={y.groupName} dataId={y.dataId} />,
        },
        { title: t("Group"), cell: y => y.groupName },
        { title: t("Namespace"), cell: y => <Namespace id={y.namespaceId} /> },
        { title: "", kind: "number", cell: y => <Resolve bridge={x.name} conflict={y} /> },
      ]}
    />
  </Section>
);

const Differences = ({ of: x }: { of: BridgeState }) => (
  <Section title={t("Differences")}>
    <Table
      label={t("Differences")}
      rows={x.differences}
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
    {x.found > x.differences.length && (
      <p class="soft">{sentence("and {0} more", number(x.found - x.differences.length))}</p>
    )}
  </Section>
);

// --- who still uses Nacos ---

interface NacosClients {
  clients: { ip: string; app: string; version: string; uses: string; server: string }[];
  missing: { server: string; why: string }[];
}

function ClientsOfNacos({ of: bridge }: { of: BridgeState }) {
  const known = useLive<NacosClients>(`${path}/clients`, { name: bridge.name });
  return (
    <Section title={t("Applications still using Nacos")}>
      {!known.answer ? (
        <Waiting of={known} />
      ) : (
        <>
          {known.answer.clients.length > 0 && (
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
          )}
          {known.answer.missing.map(x => (
            <p key={x.server} class="warns">
              {sentence("No response from {0}.", x.server)} {x.why}
            </p>
          ))}
          {known.answer.clients.length + known.answer.missing.length === 0 &&
            (isInSync(bridge) ? (
              <p class="works">{t("None. Nacos can be stopped after nacre bridge finish.")}</p>
            ) : (
              <p>{t("None. Keep Nacos running until both sides are in sync.")}</p>
            ))}
        </>
      )}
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

const Accept = ({ of: x }: { of: BridgeState }) => (
  <Ask
    title={t("Confirm that these instances are gone")}
    confirm={t("Remove instances")}
    kind="harm"
    act={async () => {
      // A request can only change one node.
      for (const node of x.holdingNodes)
        await change("POST", `${path}/removals`, { name: x.name, node });
      say(t("Instances removed"));
    }}
  >
    <div class="effect">
      <p>
        {phrase(
          "Nacos no longer lists {0}. Its list may be incomplete, for example after a restart.",
          plural(x.held, "instance"),
        )}
      </p>
    </div>
    <Command text={`sudo nacre bridge accept ${quoted(x.name)}`} />
  </Ask>
);

const Bridge = ({ of: x }: { of: BridgeState }) => (
  <Section title={x.name}>
    <div class="row apart">
      <Verdict of={x} />
      <span class="row">
        {x.held > 0 && (
          <AdminAct kind="tiny" onClick={() => openDialog(<Accept of={x} />)}>
            {t("Confirm removal…")}
          </AdminAct>
        )}
        {x.isPaused ? (
          <AdminAct
            kind="tiny"
            onClick={() =>
              void setPaused(x.name, false).then(
                () => say(t("Sync resumed")),
                (failed: unknown) => say(String(failed)),
              )
            }
          >
            {t("Resume")}
          </AdminAct>
        ) : (
          <AdminAct kind="tiny" onClick={() => openDialog(<Pause name={x.name} />)}>
            {t("Pause…")}
          </AdminAct>
        )}
      </span>
    </div>
    <p class="soft">{x.servers.join(", ")}</p>
    <dl class="figures">
      <Figure name={t("Instances from Nacos")}>{number(x.fromNacos)}</Figure>
      <Figure name={t("Instances synced to Nacos")}>{number(x.toNacos)}</Figure>
      {x.equalConfigurations !== undefined && (
        <Figure name={t("Configurations in sync")}>{number(x.equalConfigurations)}</Figure>
      )}
      {x.waiting > 0 && <Figure name={t("Pending")}>{number(x.waiting)}</Figure>}
      {x.ageMs !== undefined && (
        <Figure name={t("Last compared")}>{sentence("{0} ago", duration(x.ageMs))}</Figure>
      )}
      {x.delayMs > 0 && (
        <Figure name={t("Delay to Nacos")}>
          {sentence("{0} s", number(Math.ceil(x.delayMs / 100) / 10))}
        </Figure>
      )}
    </dl>
    {x.problems.map(problem => (
      <p key={problem} class="fails">
        {problem}
      </p>
    ))}
    {x.conflicts.length > 0 && <Conflicts of={x} />}
    {x.differences.length > 0 && <Differences of={x} />}
    <ClientsOfNacos of={x} />
  </Section>
);

export const BridgesPage: Page = () => {
  const known = useLive<AllNodes<Bridges>>(path, { node: "all" });
  const bridges = bridgesOf(known.answer);
  return (
    <>
      <Head
        title={t("Nacos migration")}
        answer={
          known.answer &&
          bridges.length === 0 &&
          t(
            "A bridge syncs services and configurations in both directions, so you can migrate applications one by one.",
          )
        }
      />
      {!known.answer && <Waiting of={known} />}
      {bridges.map(x => (
        <Bridge key={x.name} of={x} />
      ))}
      <Terminal
        commands={
          bridges.length === 0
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
