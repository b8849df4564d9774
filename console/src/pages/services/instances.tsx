/** The instances of a service, and what operators can do with them. */
import { useMemo, useState } from "preact/hooks";
import { useLive } from "../../api/live";
import { useMe } from "../../api/me";
import { useStuck } from "../../parts/act";
import { Pager, useOffset } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, phrase, sentence, t } from "../../words/language";
import { goneOf } from "./answer";
import type { Instance, Why } from "./answers";
import { ChosenBar, RowActions } from "./changes/chosen";
import { useCalmRows, useSettled } from "./hooks";
import { InstanceTable, type Row } from "./instance-table";
import { eventsByAddress } from "./last-hour";
import { fullName, keyOf, partsOf, type ServiceId } from "./names";
import { useProbes } from "./probes";
import { mayChange } from "./rights";

/** Rows that are drawn at once. */
const pageSize = 100;
/** Services with more instances show those with problems first. */
const sortedFrom = 15;
const hour = 3_600_000;
const goneMax = 5;

const isAddress = (text: string) => /^\d+\.\d+\.\d+\.\d+(:\d+)?$|:.*:/.test(text);

/** `key=value` needs exactly this pair, and `key=` this key. Other texts can be a part of either. */
function hasPair([key, value]: [string, string], wanted: string): boolean {
  const pair = `${key}=${value}`.toLowerCase();
  if (!wanted.includes("=")) return pair.includes(wanted);
  return pair === wanted || `${key.toLowerCase()}=` === wanted;
}

/** The instances that match a text. In a large service, the node finds those at an address. */
function useFound(service: ServiceId, why: Why, text: string) {
  const wanted = text.trim().toLowerCase();
  const isCut = why.found > why.instances.length;
  const fromNode = useLive<Why>(isCut && isAddress(wanted) ? "nacre/admin/why" : undefined, {
    service: fullName(service),
    namespaceId: service.namespace,
    instance: wanted,
  });
  if (isCut && isAddress(wanted))
    return fromNode.refusal?.status === 404
      ? { instances: [] }
      : { instances: fromNode.answer?.instances, waitsFor: fromNode };
  const has = (x: Instance) =>
    x.instance.toLowerCase().includes(wanted) ||
    Object.entries({ ...x.reported.metadata, ...x.override?.metadata }).some(y =>
      hasPair(y, wanted),
    );
  return { instances: wanted ? why.instances.filter(has) : why.instances };
}

/** Problems first. The order is made once. */
const urgency = { unhealthy: 0, unweighted: 1, offline: 1, available: 2 };
const inOrder = (instances: readonly Instance[]) =>
  [...instances].sort(
    (a, b) =>
      (instances.length > sortedFrom ? urgency[a.state] - urgency[b.state] : 0) ||
      partsOf(a.instance).address.localeCompare(partsOf(b.instance).address, "en", {
        numeric: true,
      }),
  );

/** The last instances that went, as rows of the table. */
function goneRows(why: Why): Row[] {
  const since = Date.now() - hour;
  return goneOf(why)
    .filter(x => x.at > since || why.instances.length === 0)
    .slice(0, goneMax)
    .map(gone => ({ gone }));
}

export function InstancesPart({ service, why }: { service: ServiceId; why: Why }) {
  const [typed, type] = useState("");
  const text = useSettled(typed);
  const { instances, waitsFor } = useFound(service, why, text);
  const hasSearch = why.found > 1;
  if (why.found === 0 && goneRows(why).length === 0)
    return why.services[0]?.sites ? null : (
      <p>{t("No instances are registered, and there is no recent history.")}</p>
    );
  return (
    <section class="stack" aria-label={t("Instances")}>
      {hasSearch && (
        <div class="row filters">
          <input
            class="field broad"
            type="search"
            placeholder={t("Filter by IP or metadata (key=value)")}
            aria-label={t("Filter by IP or metadata (key=value)")}
            value={typed}
            onInput={e => type(e.currentTarget.value)}
          />
        </div>
      )}
      {why.found > why.instances.length && (
        <p class="soft">
          {phrase(
            "Showing {1} of {0} instances. To find another one, enter its full address.",
            number(why.found),
            number(why.instances.length),
          )}
        </p>
      )}
      {instances ? (
        <Found key={text} service={service} why={why} instances={instances} text={text} />
      ) : (
        waitsFor && <Waiting of={waitsFor} />
      )}
    </section>
  );
}

function Found({
  service,
  why,
  instances,
  text,
}: {
  service: ServiceId;
  why: Why;
  instances: Instance[];
  text: string;
}) {
  const me = useMe();
  const stuck = useStuck();
  const [chosen, choose] = useState<ReadonlySet<string>>(new Set());
  const [offset, go] = useOffset(instances.length);
  const calm = useCalmRows(inOrder(instances), keyOf, text);
  const events = useMemo(() => eventsByAddress(why.history), [why.history]);
  const isPersistent = why.instances.some(x => !x.ephemeral);
  const probes = useProbes(service, isPersistent);
  const shown = calm.slice(offset, offset + pageSize);
  const gone = text || offset + pageSize < calm.length ? [] : goneRows(why);
  const canChoose = mayChange(me, service) && !stuck && calm.length > 0;
  const subjectOf = (chosen: Instance[]) => ({
    service,
    chosen,
    all: why.instances,
    found: why.found,
  });
  const chosenInstances = calm.filter(x => chosen.has(keyOf(x)));
  if (calm.length + gone.length === 0) return <p>{sentence("No instances match “{0}”.", text)}</p>;
  return (
    <>
      <InstanceTable
        rows={[...shown.map(instance => ({ instance })), ...gone]}
        events={events}
        probes={probes}
        selection={
          canChoose
            ? {
                chosen,
                choose: (marked, isChosen) => {
                  const next = new Set(chosen);
                  for (const x of marked)
                    if (isChosen) next.add(keyOf(x));
                    else next.delete(keyOf(x));
                  choose(next);
                },
                actions: x => <RowActions subject={subjectOf([x])} />,
              }
            : undefined
        }
      />
      {calm.length > pageSize && (
        <Pager offset={offset} limit={pageSize} found={calm.length} onGo={go} />
      )}
      {chosenInstances.length > 0 && canChoose ? (
        <ChosenBar subject={subjectOf(chosenInstances)} onDone={() => choose(new Set())} />
      ) : (
        <Hint service={service} />
      )}
    </>
  );
}

/** Why nothing can be done here, if that is so. */
function Hint({ service }: { service: ServiceId }) {
  const me = useMe();
  const stuck = useStuck();
  if (!mayChange(me, service))
    return <p class="soft">{t("You have read-only access to this service.")}</p>;
  return stuck ? <p class="soft">{stuck}.</p> : null;
}
