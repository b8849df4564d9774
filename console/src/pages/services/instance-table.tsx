/** Instances in three layers: reported by the client, changed by an operator, returned to callers. */
import type { ComponentChildren } from "preact";
import { classes, ServiceLink, State, When } from "../../parts/basics";
import { Namespace } from "../../parts/namespace";
import { SelectAll, Table, type Column } from "../../parts/table";
import { number, phrase, sentence, t } from "../../words/language";
import type { Happening, Instance, Metadata } from "./answers";
import { Events } from "./events";
import { LastHour } from "./last-hour";
import { Layers } from "./layers";
import { addressOf, ipOf, keyOf, partsOf, serviceOf } from "./names";
import { Part } from "./override-part";
import { ProbeResult, type Probe } from "./probes";

/** An instance, or the place of one that went. */
export type Row =
  { instance: Instance; gone?: undefined } | { instance?: undefined; gone: Happening };

export interface Selection {
  chosen: ReadonlySet<string>;
  choose: (instances: Instance[], isChosen: boolean) => void;
  actions: (instance: Instance) => ComponentChildren;
}

const keyOfRow = (x: Row) =>
  x.instance ? keyOf(x.instance) : `gone ${x.gone.service} ${x.gone.instances.join()}`;

/** A change that is this young is highlighted. */
const freshMs = 3_000;

const kindOfRow = ({ instance, gone }: Row) =>
  gone
    ? "gone"
    : instance.override && Date.now() - instance.override.setAt < freshMs
      ? "fresh"
      : undefined;

export function InstanceTable({
  rows,
  events,
  withService,
  selection,
  probes,
}: {
  rows: Row[];
  /** By service and address, the oldest first. */
  events: ReadonlyMap<string, Happening[]>;
  withService?: boolean;
  selection?: Selection | undefined;
  /** The health checks of persistent instances, by `ip:port`. */
  probes?: ReadonlyMap<string, Probe> | undefined;
}) {
  const instances = rows.flatMap(x => x.instance ?? []);
  const keys = tellingKeys(instances.map(x => x.reported.metadata));
  const columns: (Column<Row> | false | undefined)[] = [
    selection && {
      title: "",
      kind: "mark",
      head: (
        <SelectAll
          selected={instances.filter(x => selection.chosen.has(keyOf(x))).length}
          all={instances.length}
          onChange={x => selection.choose(instances, x)}
        />
      ),
      cell: x => x.instance && <Mark instance={x.instance} selection={selection} />,
    },
    withService
      ? { title: t("Service"), cell: x => <ServiceAndPort of={x} /> }
      : { title: t("Instance"), cell: x => <Address of={x} /> },
    {
      title: t("Last hour"),
      phone: "side",
      cell: x => <LastHour instance={x.instance} events={events.get(placeOf(x)) ?? []} />,
    },
    {
      title: t("Registered"),
      about: t("by the client"),
      phone: "whole",
      kind: "layer layer-reported",
      cell: x => <Reported of={x} keys={keys} probes={probes} />,
    },
    {
      title: t("Override"),
      about: t("by an operator"),
      phone: "whole",
      kind: "layer layer-changed",
      cell: x => x.instance?.override?.parts.map(y => <Part key={y.version} of={y} />),
    },
    {
      title: t("Returned"),
      about: t("to consumers"),
      phone: "whole",
      kind: "layer layer-returned",
      cell: x => (x.instance ? <Returned of={x.instance} /> : <Removed of={x.gone} />),
    },
    selection && {
      title: "",
      kind: "number",
      phone: "whole",
      cell: x => x.instance && selection.actions(x.instance),
    },
  ];
  return (
    <Table
      label={t("Instances")}
      columns={columns}
      rows={rows}
      keyOf={keyOfRow}
      kindOf={kindOfRow}
      details={x => <Details of={x} events={events.get(placeOf(x)) ?? []} />}
    />
  );
}

const Details = ({ of: { instance }, events }: { of: Row; events: Happening[] }) => (
  <div class="stack">
    {instance && <Layers of={instance} />}
    {events.length > 0 && <Events events={events} />}
  </div>
);

/** Service and address, as `eventsByAddress` names them. */
const placeOf = ({ instance, gone }: Row) =>
  instance
    ? `${instance.service} ${addressOf(instance)}`
    : `${gone.service} ${gone.instances[0] ?? ""}`;

function Mark({ instance, selection }: { instance: Instance; selection: Selection }) {
  return (
    <input
      type="checkbox"
      aria-label={sentence("Select {0}", addressOf(instance))}
      checked={selection.chosen.has(keyOf(instance))}
      onChange={e => selection.choose([instance], e.currentTarget.checked)}
    />
  );
}

function Address({ of: { instance, gone } }: { of: Row }) {
  if (gone) return <code>{gone.instances[0]}</code>;
  const { address, cluster } = partsOf(instance.instance);
  return (
    <>
      <code>{address}</code>
      {cluster !== "DEFAULT" && <span class="faint small"> {phrase("cluster {0}", cluster)}</span>}
    </>
  );
}

function ServiceAndPort({ of: { instance, gone } }: { of: Row }) {
  const { namespace, group, name } = serviceOf(instance ?? gone);
  const port = instance
    ? partsOf(instance.instance).port
    : (gone.instances[0]?.slice(ipOf(gone.instances[0]).length + 1) ?? "");
  return (
    <span class="long-name">
      <ServiceLink namespace={namespace} group={group} name={name} />
      <span class="faint">
        {" "}
        :{port} <Namespace id={namespace} />
      </span>
    </span>
  );
}

// --- the three layers in short ---

/** Keys that most people look for first. */
const wellKnown = /^(version|zone|region|env|environment|az)$/i;

/** Up to two keys of metadata that tell the instances apart. */
function tellingKeys(all: Metadata[]): string[] {
  const values = new Map<string, Set<string>>();
  for (const metadata of all.slice(0, 200))
    for (const [key, value] of Object.entries(metadata))
      values.set(key, (values.get(key) ?? new Set()).add(value));
  const differs = ([, x]: [string, Set<string>]) => x.size > 1 && x.size < all.length;
  const weight = (x: [string, Set<string>]) =>
    (wellKnown.test(x[0]) ? 2 : 0) + (differs(x) ? 1 : 0);
  return [...values]
    .filter(x => weight(x) > 0)
    .sort((a, b) => weight(b) - weight(a) || (a[0] < b[0] ? -1 : 1))
    .slice(0, 2)
    .map(([key]) => key)
    .sort((a, b) => Number(b === "version") - Number(a === "version"));
}

function Reported({
  of: { instance },
  keys,
  probes,
}: {
  of: Row;
  keys: string[];
  probes: ReadonlyMap<string, Probe> | undefined;
}) {
  if (!instance) return <State kind="gone">{t("none")}</State>;
  const { healthy, enabled, metadata } = instance.reported;
  const probe = probes?.get(addressOf(instance));
  const facts = keys.flatMap(key =>
    metadata[key] ? [key === "version" ? metadata[key] : `${key} ${metadata[key]}`] : [],
  );
  return (
    <>
      {!healthy ? (
        <State kind="fails">{t("unhealthy")}</State>
      ) : enabled ? (
        <State kind="works">{t("healthy")}</State>
      ) : (
        <State kind="idle">{t("offline")}</State>
      )}
      {probe && <ProbeResult of={probe} />}
      {facts.length > 0 && <div class="faint small long-name">{facts.join(" · ")}</div>}
    </>
  );
}

function Returned({ of: { state, consumers, reported } }: { of: Instance }) {
  if (state !== "available")
    return (
      <>
        <State kind={state === "unhealthy" ? "fails" : "idle"}>{t("no")}</State>
        <div class="faint small">
          {state === "unweighted"
            ? t("weight is 0")
            : state === "offline"
              ? t("offline")
              : t("unhealthy")}
        </div>
      </>
    );
  if (!consumers)
    return (
      <>
        <State kind="idle">{t("no")}</State>
        <div class="faint small">{t("this site is evacuated")}</div>
      </>
    );
  const isProtected = !reported.healthy;
  return (
    <>
      <State kind={isProtected ? "warns" : "works"}>{t("yes")}</State>
      {isProtected && <div class="faint small">{t("protection threshold reached")}</div>}
      <div class="faint small">
        {phrase("weight {0}", number(consumers.weight, digitsOf(consumers.weight)))}
      </div>
    </>
  );
}

const digitsOf = (x: number) => Math.min(3, (String(x).split(".")[1] ?? "").length);

const Removed = ({ of: x }: { of: Happening }) => (
  <>
    <span class={classes(x.why !== "request" && "fails")}>{t("removed")}</span> <When at={x.at} />
    {x.why !== "request" && <div class="small">{t(x.why)}</div>}
  </>
);
